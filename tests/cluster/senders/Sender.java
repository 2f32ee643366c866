// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sends COUNT messages to any of URL..., each until it is acknowledged: java Sender.java PREFIX COUNT URL...
// DSMSG_TOKEN and DSMSG_CA, where the cluster asks for them.
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

class Sender {
    static SSLContext trusting(String authority) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream file = new FileInputStream(authority)) {
            store.setCertificateEntry("nodes", CertificateFactory.getInstance("X.509").generateCertificate(file));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    public static void main(String[] arguments) throws Exception {
        String authority = System.getenv("DSMSG_CA");
        HttpClient client = authority == null ? HttpClient.newHttpClient()
            : HttpClient.newBuilder().sslContext(trusting(authority)).build();
        int nodes = arguments.length - 2;
        for (int number = 0; number < Integer.parseInt(arguments[1]); ++number) {
            String body = "{\"recipient\":\"all\",\"msg_id\":\"" + arguments[0] + "-" + number + "\"}";
            for (int attempt = number;; ++attempt) {
                URI address = URI.create(arguments[2 + attempt % nodes] + "/send");
                HttpRequest request = HttpRequest.newBuilder(address).timeout(Duration.ofSeconds(10))
                    .header("Content-Type", "application/json")
                    .header("Authorization", "Bearer " + System.getenv("DSMSG_TOKEN"))
                    .POST(HttpRequest.BodyPublishers.ofString(body)).build();
                int status = 503;
                try {
                    status = client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
                } catch (IOException lost) {
                    // and again, elsewhere
                }
                if (status == 200)
                    break;
                if (status != 503)
                    System.exit(3);
                Thread.sleep(100);
            }
        }
    }
}
