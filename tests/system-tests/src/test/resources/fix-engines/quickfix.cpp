// Has the arguments and the output of jspurefix.js. The cancel is stored before the Logon, so it arrives only by a resend.
#include <quickfix/Application.h>
#include <quickfix/FileStore.h>
#include <quickfix/Log.h>
#include <quickfix/Session.h>
#include <quickfix/SocketInitiator.h>

#include <iostream>
#include <sstream>

static const FIX::SessionID SESSION("FIX.4.4", "DESK", "BOURSE");

static void send(const std::string& type) {
    FIX::Message request;
    request.getHeader().setField(FIX::MsgType(type));
    request.setField(FIX::Symbol("SOL_USDC"));
    request.setField(FIX::Side('1'));
    request.setField(FIX::OrderQty(2));
    request.setField(FIX::TransactTime());
    if (type == "D") {
        request.setField(FIX::ClOrdID("first"));
        request.setField(FIX::OrdType('2'));
        request.setField(FIX::Price(150));
    } else {
        request.setField(FIX::ClOrdID("cancel"));
        request.setField(FIX::OrigClOrdID("first"));
    }
    FIX::Session::sendToTarget(request, SESSION);
}

struct Desk : FIX::NullApplication {
    std::string key, secret, type;

    void toAdmin(FIX::Message& message, const FIX::SessionID&) override {
        if (message.getHeader().getField(FIX::FIELD::MsgType) == "A") {
            message.setField(FIX::Username(key));
            message.setField(FIX::Password(secret));
        }
    }

    void onLogon(const FIX::SessionID&) override {
        if (type == "D") {
            send(type);
        }
    }

    void fromApp(const FIX::Message& report, const FIX::SessionID&) noexcept override {
        std::cout << "report " << report.getField(FIX::FIELD::ClOrdID) << ' ' << report.getField(FIX::FIELD::ExecType) << std::endl;
    }
};

int main(int, char** arguments) {
    const std::string store = arguments[4];
    std::stringstream text;
    text << "[DEFAULT]\nConnectionType=initiator\nSocketConnectHost=127.0.0.1\nSocketConnectPort=" << arguments[1]
         << "\nHeartBtInt=30\nStartTime=00:00:00\nEndTime=00:00:00\nFileStorePath=" << store
         << "\nDataDictionary=" << store << "/FIX44.xml\n[SESSION]\nBeginString=FIX.4.4\nSenderCompID=DESK\nTargetCompID=BOURSE\n";
    const FIX::SessionSettings settings(text);
    Desk desk;
    desk.key = arguments[2];
    desk.secret = arguments[3];
    desk.type = arguments[5];
    FIX::FileStoreFactory stores(settings);
    FIX::ScreenLogFactory logs(true, true, true);
    FIX::SocketInitiator initiator(desk, stores, settings, logs);
    if (desk.type == "F") {
        send(desk.type);
    }
    initiator.block();
}
