// SPDX-License-Identifier: GPL-3.0-or-later
//
// What is signed for a handler verifies as the source's own request does.
#include <QTest>

#include "core/signing/Addresses.h"
#include "core/signing/Signer.h"
#include "core/signing/Verifier.h"
#include "tests/support/Suite.h"

namespace dsmsg::signing {

class TestKinds : public QObject
{
    Q_OBJECT

    static constexpr UnixTime now{std::chrono::seconds(1'800'000'000)};

    static Outgoing sample(const std::string& body)
    {
        return {"https://a.example/in", "e1", "application/json", body, {}};
    }

    static Parts view(const Outgoing& request)
    {
        return {request.headers, request.contentType, request.body, Address(request.url).query};
    }

    static bool signs(std::string_view kind, const std::vector<std::string>& secrets, Outgoing& request,
                      UnixTime at = now)
    {
        return sign(kind, secrets, at, request).ok();
    }

    static bool verifies(std::string_view kind, std::string_view secret, const Outgoing& request)
    {
        return verify(*kindNamed(kind), std::array{secret}, now, view(request), request.url).ok();
    }

private Q_SLOTS:
    void anOldSignatureIsReplacedInEachKind()
    {
        for (const Kind& kind : kinds()) {
            if (kind.hasPublicKey() || kind.signature.empty())
                continue;
            Outgoing request = sample(R"({"signature":{"timestamp":1,"token":"t","signature":"0"}})");
            const std::string mark = kind.proof == Proof::Plain ? "" : "whsec_";
            QVERIFY(signs(kind.name, {mark + "b2xk"}, request, now - std::chrono::days(3)));
            QCOMPARE(verifies(kind.name, mark + "b2xk", request), kind.time.empty() && kind.timeMark.empty());
            QVERIFY(signs(kind.name, {mark + "bmV3", mark + "cHJl"}, request));
            QVERIFY(verifies(kind.name, mark + "bmV3", request));
            QCOMPARE(verifies(kind.name, mark + "cHJl", request), !kind.separators.empty());
            QVERIFY(!verifies(kind.name, mark + "b2xk", request));
        }
    }

    void aSigningKeyIsNeverSent()
    {
        Outgoing request = sample("{}");
        QVERIFY(!signs("telegram", {"whsec_bmV3"}, request));
        QVERIFY(signs("gitlab", {"whsec_bmV3", "whsec_cHJl"}, request));
        QVERIFY(view(request).header("x-gitlab-token").empty());
        QVERIFY(verifies("gitlab", "whsec_bmV3", request) && verifies("gitlab", "whsec_cHJl", request));
    }

    void theExampleOfAtlassianIsReproduced()
    {
        Outgoing request = sample("Hello World!");
        QVERIFY(signs("bitbucket", {"It's a Secret to Everybody"}, request));
        QVERIFY(view(request).header("x-hub-signature") ==
                "sha256=a4771c39fbe90f317c7824e83ddef3caae9cb3d976c214ace1f2937e133263c9");
    }

    void aHandlerOfSvixGetsItsHeadersAndTheIdOfItsSource()
    {
        Outgoing request = sample("{}");
        request.headers = {{"webhook-id", "e1"}, {"svix-id", "msg_1"}, {"svix-signature", "v1,old"}};
        Outgoing standard = request;
        QVERIFY(signs("svix", {"whsec_bmV3"}, request) && verifies("svix", "whsec_bmV3", request));
        QVERIFY(view(request).header("svix-id") == "msg_1");
        QVERIFY(signs("standard", {"whsec_bmV3"}, standard));
        QVERIFY(view(standard).header("svix-id") == "e1");
        QVERIFY(view(standard).header("svix-signature") == view(standard).header("webhook-signature"));
    }

    void aKeptQueryStaysAQuery()
    {
        Outgoing request = sample("{}");
        request.url = "https://u:p@[::1]:8?own=1#part";
        request.headers = {{"dsmsg-query", "a=%40 #\r\n"}};
        QVERIFY(signs("hubspot", {"s"}, request) && verifies("hubspot", "s", request));
        QVERIFY(request.url == "https://u:p@[::1]:8/?own=1&a=%40%20%23%0D%0A");
        QVERIFY(view(request).header("dsmsg-query").empty());
    }

    void aSignatureOfAPrivateKeyIsKept()
    {
        Outgoing request = sample("{}");
        QVERIFY(!signs("discord", {}, request));
        const Fields source{{"x-signature-ed25519", "ab"}, {"x-signature-timestamp", "1"}};
        request.headers = source;
        QVERIFY(signs("discord", {}, request) && request.headers == source);
    }

    void whatCannotBeSignedIsRefused()
    {
        Outgoing request = sample("{}");
        for (const char* kind : {"unknown", "hmac", "stripe", "standard", "gitlab", "mailgun"})
            QVERIFY2(!signs(kind, {"two\nlines"}, request), kind);
        QVERIFY(!signs("github", {}, request));
    }
};

} // namespace dsmsg::signing

DSMSG_SUITE(dsmsg::signing::TestKinds)
#include "tst_kinds.moc"
