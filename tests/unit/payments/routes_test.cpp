// How a method and a path select a row of the route table.
#include "core/payments/api/routes.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;

class RoutesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noRouteIsHiddenByAnEarlierOne()
    {
        for (const api::Route& route : api::routes())
            QVERIFY2(api::findRoute(route.method, route.path) == &route, std::string(route.path).c_str());
    }

    void headIsServedByGet()
    {
        QVERIFY(api::findRoute("HEAD", "/disputes") != nullptr);
        QCOMPARE(api::findRoute("HEAD", "/disputes"), api::findRoute("GET", "/disputes"));
        QVERIFY(api::findRoute("HEAD", "/payments/1/capture") == nullptr);
        QVERIFY(api::findRoute("get", "/disputes") == nullptr);
    }

    void allowListsTheMethodsOfAPath()
    {
        QCOMPARE(api::allowedMethods("/payments"), std::string("GET, HEAD, POST"));
        QCOMPARE(api::allowedMethods("/payments/p/refunds"), std::string("GET, HEAD, POST"));
        QCOMPARE(api::allowedMethods("/payments/"), std::string("GET, HEAD"));
        QCOMPARE(api::allowedMethods("/payments/1/capture"), std::string("POST"));
        for (const char* unknown : {"", "/", "payments", "//payments", "/Payments", "/paymentsx", "/payments/p/",
                                    "/payments/p/entries", "/payments/p/refunds/r/", "/accounts/1/entries/2"})
            QVERIFY2(api::allowedMethods(unknown).empty(), unknown);
    }

    void parametersNameTheirSegments()
    {
        const api::Route* route = api::findRoute("GET", "/payments/p/refunds/r");
        QVERIFY(route != nullptr);
        QVERIFY(api::pathParameter(*route, "/payments/p/refunds/r", "{operationId}") == "p");
        QVERIFY(api::pathParameter(*route, "/payments/p/refunds/r", "{refundId}") == "r");
        QVERIFY(api::pathParameter(*route, "/payments//refunds/", "{refundId}").empty());
    }
};

TEKIL_TEST(RoutesTest)
#include "routes_test.moc"
