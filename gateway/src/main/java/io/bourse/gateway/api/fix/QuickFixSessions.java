package io.bourse.gateway.api.fix;

import org.agrona.CloseHelper;
import quickfix.Application;
import quickfix.ApplicationAdapter;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.DefaultDataDictionaryProvider;
import quickfix.DefaultMessageFactory;
import quickfix.DefaultSessionFactory;
import quickfix.DefaultSessionScheduleFactory;
import quickfix.MessageUtils;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Configures the session layer of QuickFIX/J for one connection. */
final class QuickFixSessions {
    private static final String SETTINGS = """
        [default]
        ConnectionType=acceptor
        NonStopSession=Y
        CheckLatency=N
        RejectMessageOnUnhandledException=Y
        ValidateUnorderedGroupFields=N
        ValidateUserDefinedFields=N
        """;
    private static final DataDictionary DICTIONARY = Dictionary.ofGateway();

    private QuickFixSessions() {
    }

    /** Loads the data dictionary, so that the first session does not have to wait for it. */
    static void readDictionary() {
        CloseHelper.close(create(new ApplicationAdapter(), "0", "", false, new EarlyMessages()));
    }

    /** Its store is a {@link SentMessages}. */
    static Session create(
        final Application application, final String clientCompId, final String qualifier, final boolean sendsNextExpected,
        final EarlyMessages early) {
        try {
            final SessionSettings settings =
                new SessionSettings(new ByteArrayInputStream(SETTINGS.getBytes(StandardCharsets.US_ASCII)));
            final SentMessages store = new SentMessages();
            settings.setBool(Session.SETTING_ENABLE_NEXT_EXPECTED_MSG_SEQ_NUM, sendsNextExpected);
            final DefaultSessionFactory factory = new DefaultSessionFactory(
                application, id -> store, id -> early, null, new DefaultMessageFactory(), new DefaultSessionScheduleFactory());
            final Session session = factory.create(
                new SessionID(FixSession.BEGIN_STRING, FixSession.COMP_ID, "", "", clientCompId, "", "", qualifier), settings);
            final DefaultDataDictionaryProvider dictionaries =
                (DefaultDataDictionaryProvider) session.getDataDictionaryProvider();
            dictionaries.addTransportDictionary(FixSession.BEGIN_STRING, DICTIONARY);
            dictionaries.addApplicationDictionary(MessageUtils.toApplVerID(FixSession.BEGIN_STRING), DICTIONARY);
            return session;
        } catch (final ConfigError | IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
