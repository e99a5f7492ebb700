package io.bourse.gateway.api.rest;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.accounts.data.UserRows.Preference.Language;
import io.bourse.gateway.business.consent.PasswordChanges;
import io.bourse.gateway.business.consent.PresentCredentials;
import io.bourse.gateway.business.users.Mailboxes;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.RateCode;
import io.bourse.gateway.transport.request.Refusals;
import io.bourse.gateway.transport.request.RequestCode;

import java.util.List;
import java.util.stream.Stream;

import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.LOGIN;
import static io.bourse.gateway.transport.identity.Access.PUBLIC;
import static io.bourse.gateway.transport.identity.Access.TRADE;

/** The caller's mail address, and the request for a code with which a password is reset. */
public final class MailResource {
    private static final String PATH = "/api/v1/user/mail";

    private final Registry registry;
    private final Users users;
    private final PasswordChanges passwords;
    private final boolean hasMail;
    private final PresentCredentials credentials;

    public MailResource(
        final Registry registry, final Users users, final PasswordChanges passwords, final PresentCredentials credentials,
        final boolean hasMail) {
        this.registry = registry;
        this.users = users;
        this.passwords = passwords;
        this.hasMail = hasMail;
        this.credentials = credentials;
    }

    public List<Route> routes() {
        return List.of(
            Route.get(PATH, LOGIN, one(Mailbox.class, this::show)),
            Route.post(PATH, LOGIN, one(Done.ForUser.class, this::offer), Field.text("mail_address"),
                PresentCredentials.PASSWORD),
            Route.post(PATH + "/confirm", LOGIN, one(Mailbox.class, this::confirm), Field.secret("mail_code")),
            Route.delete(PATH, LOGIN, one(Mailbox.class, this::remove), PresentCredentials.PASSWORD).optionalBody(),
            Route.post(PATH + "/language", TRADE, one(Done.ForUser.class, this::setLanguage), Field.text("language")),
            Route.post("/api/v1/password-reset/mail", PUBLIC, one(Done.class, this::offerReset), Field.text("username")));
    }

    private Mailbox show(final HttpCall call) {
        return new Mailbox(hasMail, registry
            .get(Row.Mailbox.class, Index.MAILBOX.path(call.principal().user().userId())).map(Row.Mailbox::address).orElse(null));
    }

    private Done.ForUser offer(final HttpCall call) {
        final String address = call.parameters().required("mail_address").strip();
        if (!Mailboxes.isAddress(address)) {
            throw AccountCode.BAD_MAIL_ADDRESS.error("An email address looks like name@example.org, in ASCII.");
        }
        requireMail();
        credentials.confirmPassword(call);
        return Refusals.explain(Refusal.NOT_DUE, () -> RateCode.TOO_MANY_MAILS.error(
            "A code was sent in the last " + Row.MailCode.INTERVAL.toMinutes() + " minutes.", Row.MailCode.INTERVAL.toSeconds()),
            () -> {
                users.mailboxes().offer(call.principal().user().userId(), address);
                return new Done.ForUser("Sending Code", call.principal().userId());
            });
    }

    private Mailbox confirm(final HttpCall call) {
        if (!users.mailboxes().confirm(call.principal().user().userId(), call.parameters().required("mail_code"))) {
            throw AccountCode.WRONG_CODE.error("The code is wrong, used, or older than an hour.");
        }
        return show(call);
    }

    private Mailbox remove(final HttpCall call) {
        credentials.confirmPassword(call);
        if (!users.mailboxes().remove(call.principal().user().userId())) {
            throw AccountCode.NO_MAIL_ADDRESS.error("The user has no email address.");
        }
        return show(call);
    }

    private Done offerReset(final HttpCall call) {
        final String username = call.parameters().required("username");
        requireMail();
        passwords.offerReset(call, username);
        return new Done("Sending Code If The User Has An Address");
    }

    private Done.ForUser setLanguage(final HttpCall call) {
        final String code = call.parameters().required("language");
        final Language language = Stream.of(Language.values()).filter(each -> each.name().equalsIgnoreCase(code)).findFirst()
            .orElseThrow(() -> RequestCode.OUT_OF_RANGE.error("The language must be en, de or zh."));
        final Users.User user = UserLookup.byId(users, call.principal().user().userId());
        if (user.username() == null) {
            throw AccountCode.NO_USERNAME.error("Only a user with a name gets emails.");
        }
        if (language != users.mailboxes().language(user.userId())) {
            registry.execute(new Command.SetPreference(new Row.Preference(user.userId(), language)));
        }
        return new Done.ForUser("Set Language", call.principal().userId());
    }

    private void requireMail() {
        if (!hasMail) {
            throw AccountCode.MAIL_OFF.error("This exchange sends no email.");
        }
    }

    record Mailbox(boolean hasMail, @OrNull String mailAddress) {
    }
}
