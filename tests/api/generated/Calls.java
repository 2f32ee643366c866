// SPDX-License-Identifier: GPL-3.0-or-later

import java.lang.reflect.Method;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.openapitools.client.ApiClient;
import org.openapitools.client.api.*;

/** Builds the request of each operation, and prints how many there are. Then posts two bodies to the node that the argument names. */
public class Calls {
    static Object someValueOf(Class<?> type) throws ReflectiveOperationException {
        if (type.getPackageName().endsWith(".model")) {
            return type.getConstructor().newInstance();
        }
        return Map.of(String.class, "a/b", Long.class, 1L, Object.class, new byte[1]).get(type);
    }

    public static void main(String[] arguments) throws Exception {
        ApiClient node = new ApiClient().setBasePath(arguments[0]);
        int built = 0;
        for (Object api : List.of(new AdministerApi(node), new ConsumeApi(node), new DisturbApi(node), new ObserveApi(node), new ReadApi(node),
                new SendApi(node))) {
            for (Method method : api.getClass().getMethods()) {
                if (method.getName().endsWith("Call")) {
                    Object[] values = new Object[method.getParameterCount()];
                    for (int i = 0; i < values.length; i++) {
                        values[i] = someValueOf(method.getParameterTypes()[i]);
                    }
                    method.invoke(api, values);
                    built++;
                }
            }
        }
        System.out.println(built);
        post(node, "application/json", Map.of("n", 1));
        post(node, "text/csv", "a;b".getBytes("UTF-8"));
    }

    static void post(ApiClient node, String type, Object body) throws Exception {
        long seq = new SendApi(node).postInRecipient("q", null, null, null, null, null, null, null, null, null, null, type, null, null, null, null, body).getSeq();
        System.out.println(new String(Files.readAllBytes(new ReadApi(node).getMessagesSeqBody(seq, null, null).toPath()), "UTF-8"));
    }
}
