package io.bourse.engine;

import io.bourse.engine.collection.HashTable;
import io.bourse.engine.collection.Hashing;
import io.bourse.engine.collection.IdTable;
import io.bourse.engine.collection.IntrusiveList;
import io.bourse.engine.collection.Keyed;

/** The client order ids with which renamed open orders were entered. There is at most one for each open order. */
final class FirstNames {
    private final HashTable<Name> byId = new HashTable<>();
    private final IdTable<OrderKey> byOrderId = new IdTable<>();
    private final IntrusiveList<Name> oldestFirst = new IntrusiveList<>();
    private final Hashing hashing;
    private Name free;

    private static final class Name extends Keyed {
        private final ClientOrderId id = new ClientOrderId();
        private final IntrusiveList.Link<Name> link = new IntrusiveList.Link<>();
        private final OrderKey orderKey = new OrderKey(this);
        private Order order;
        private Name nextFree;
    }

    /** The place of a name in the second table. */
    private static final class OrderKey extends Keyed {
        private final Name name;

        private OrderKey(final Name name) {
            this.name = name;
        }
    }

    FirstNames(final Hashing hashing) {
        this.hashing = hashing;
    }

    /** The renamed order of an account that was entered with this id, or null. */
    Order get(final Account account, final ClientOrderId id) {
        Name name = byId.size() == 0 ? null : byId.first(id.hash(hashing, account));
        while (name != null && !(name.order.account == account && name.id.isSame(id))) {
            name = byId.next(name);
        }
        return name == null ? null : name.order;
    }

    /** Returns false if the order has a first name already, which stays. */
    boolean add(final Order order, final ClientOrderId id) {
        if (byOrderId.get(order.orderId) != null) {
            return false;
        }
        final Name name = free == null ? new Name() : free;
        free = name.nextFree;
        name.order = order;
        name.id.set(id);
        byId.add(name, id.hash(hashing, order.account));
        byOrderId.add(order.orderId, name.orderKey);
        oldestFirst.append(name, name.link);
        return true;
    }

    void remove(final Order order) {
        final OrderKey key = byId.size() == 0 ? null : byOrderId.remove(order.orderId);
        if (key != null) {
            final Name name = key.name;
            byId.remove(name);
            oldestFirst.remove(name.link);
            name.nextFree = free;
            free = name;
        }
    }

    void accept(final StateVisitor visitor) {
        for (Name name = oldestFirst.first(); name != null; name = name.link.next()) {
            visitor.record(RecordKind.FIRST_NAME);
            visitor.field("clientOrderId0", name.id.word0());
            visitor.field("clientOrderId1", name.id.word1());
            visitor.field("clientOrderId2", name.id.word2());
            visitor.field("clientOrderId3", name.id.word3());
            visitor.field("orderId", name.order.orderId);
        }
    }
}
