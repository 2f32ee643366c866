<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="de" sourcelanguage="en">
<context>
    <name>AboutPanel</name>
    <message>
        <source>About</source>
        <translation>Über</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Qt</source>
        <translation>Qt</translation>
    </message>
    <message>
        <source>Settings are kept in</source>
        <translation>Einstellungen liegen in</translation>
    </message>
    <message>
        <source>Licence</source>
        <translation>Lizenz</translation>
    </message>
    <message>
        <source>GPL-3.0-or-later; icons: Lucide (ISC)</source>
        <translation>GPL-3.0-or-later; Symbole: Lucide (ISC)</translation>
    </message>
    <message>
        <source>Graphics</source>
        <translation>Grafik</translation>
    </message>
</context>
<context>
    <name>AccessFields</name>
    <message>
        <source>Certificates (*.pem *.crt *.cer)</source>
        <translation>Zertifikate (*.pem *.crt *.cer)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>CA certificate of the cluster</source>
        <translation>CA-Zertifikat des Clusters</translation>
    </message>
    <message>
        <source>CA certificate</source>
        <translation>CA-Zertifikat</translation>
    </message>
    <message>
        <source>Choose the certificate</source>
        <translation>Zertifikat auswählen</translation>
    </message>
    <message>
        <source>Kept in the desktop&apos;s keyring.</source>
        <translation>Wird im Schlüsselbund der Arbeitsumgebung aufbewahrt.</translation>
    </message>
    <message>
        <source>The token is forgotten when the program ends. To keep it, give the connection a name.</source>
        <translation>Das Token wird vergessen, wenn das Programm endet. Um es zu behalten, geben Sie der Verbindung einen Namen.</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>the one in the keyring</source>
        <translation>das aus dem Schlüsselbund</translation>
    </message>
    <message>
        <source>leave empty if the cluster needs no token</source>
        <translation>leer lassen, wenn der Cluster kein Token verlangt</translation>
    </message>
    <message>
        <source>Forget the token in the keyring</source>
        <translation>Token im Schlüsselbund vergessen</translation>
    </message>
    <message>
        <source>Only for a cluster with TLS and its own certificate authority (CA).</source>
        <translation>Nur für einen Cluster mit TLS und eigener Zertifizierungsstelle (CA).</translation>
    </message>
</context>
<context>
    <name>AccessPage</name>
    <message>
        <source>This is the last token. Without it the cluster has no authentication: anyone who can reach it may do everything.</source>
        <translation>Das ist das letzte Token. Ohne Token hat der Cluster keine Authentifizierung: Jeder, der ihn erreicht, darf alles.</translation>
    </message>
    <message>
        <source>Revoke the token &quot;%1&quot;?</source>
        <translation>Das Token „%1“ widerrufen?</translation>
    </message>
    <message>
        <source>Revoke it</source>
        <translation>Widerrufen</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>Zugang</translation>
    </message>
    <message>
        <source>New token…</source>
        <translation>Neues Token…</translation>
    </message>
    <message>
        <source>The token is revoked.</source>
        <translation>Das Token ist widerrufen.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is the last administrator&apos;s token that never expires. Create another one first, so that the cluster can still be administered.</source>
        <translation>„%1“ ist das letzte unbefristete Token eines Administrators. Stellen Sie erst ein anderes aus, damit sich der Cluster weiter verwalten lässt.</translation>
    </message>
    <message>
        <source>This monitor uses the token, and will be disconnected as well. You need another token to connect again.</source>
        <translation>Auch dieser Monitor benutzt das Token und wird getrennt. Für eine neue Verbindung brauchen Sie ein anderes Token.</translation>
    </message>
    <message>
        <source>A token identifies a client and sets its rights. Give each program and each person a token of their own.</source>
        <translation>Ein Token weist einen Client aus und legt seine Rechte fest. Geben Sie jedem Programm und jeder Person ein eigenes.</translation>
    </message>
    <message>
        <source>So this page shows only your own token.</source>
        <translation>Darum zeigt diese Seite nur Ihr eigenes Token.</translation>
    </message>
    <message>
        <source>The token is changed.</source>
        <translation>Das Token ist geändert.</translation>
    </message>
    <message>
        <source>The token &quot;%1&quot; does not exist any more.</source>
        <translation>Das Token „%1“ gibt es nicht mehr.</translation>
    </message>
    <message>
        <source>Requests with this token are refused from now on, and its open streams are closed. Its sessions end, its endpoints are disabled, and its queues are orphaned. To hand over or purge what it owns, open the token.</source>
        <translation>Anfragen mit diesem Token werden ab jetzt abgelehnt, und seine offenen Streams werden geschlossen. Seine Sitzungen enden, seine Endpunkte werden abgeschaltet, und seine Warteschlangen verwaisen. Öffnen Sie das Token, um seinen Besitz zu übergeben oder zu löschen.</translation>
    </message>
</context>
<context>
    <name>AccessPanel</name>
    <message>
        <source>Change the connection…</source>
        <translation>Verbindung ändern…</translation>
    </message>
    <message>
        <source>You</source>
        <translation>Sie</translation>
    </message>
    <message>
        <source>You need no token, and may do everything.</source>
        <translation>Sie brauchen kein Token und dürfen alles.</translation>
    </message>
    <message>
        <source>Your token &quot;%1&quot; allows: %2.</source>
        <translation>Ihr Token „%1“ erlaubt: %2.</translation>
    </message>
    <message>
        <source>Continue as the owner</source>
        <translation>Als Besitzer fortfahren</translation>
    </message>
    <message>
        <source>Gives the monitor all rights on its embedded cluster. The nodes may have to restart.</source>
        <translation>Gibt dem Monitor alle Rechte in seinem eingebetteten Cluster. Die Knoten müssen dafür eventuell neu starten.</translation>
    </message>
    <message>
        <source>The cluster runs inside this monitor, so you may do everything as its owner. Other programs need a token.</source>
        <translation>Der Cluster läuft in diesem Monitor, darum dürfen Sie als sein Besitzer alles. Andere Programme brauchen ein Token.</translation>
    </message>
    <message>
        <source>It expires on %1.</source>
        <translation>Es läuft am %1 ab.</translation>
    </message>
</context>
<context>
    <name>AccountLine</name>
    <message>
        <source>(no right to read)</source>
        <translation>(kein Leserecht)</translation>
    </message>
    <message>
        <source>Few or none of its messages are still needed, so they can be removed.</source>
        <translation>Wenige oder keine seiner Nachrichten werden noch gebraucht, sie können also entfernt werden.</translation>
    </message>
    <message>
        <source>About %1 is still needed, mostly by the bridge %2.</source>
        <translation>Etwa %1 werden noch gebraucht, vor allem von der Brücke %2.</translation>
    </message>
    <message>
        <source>About %1 is still needed, mostly by open jobs of %2.</source>
        <translation>Etwa %1 werden noch gebraucht, vor allem von offenen Aufträgen in %2.</translation>
    </message>
    <message>
        <source>About %1 is still needed, mostly by dead jobs of %2.</source>
        <translation>Etwa %1 werden noch gebraucht, vor allem von toten Aufträgen in %2.</translation>
    </message>
    <message>
        <source>About %1 is still needed, mostly by the inbox %2.</source>
        <translation>Etwa %1 werden noch gebraucht, vor allem vom Posteingang %2.</translation>
    </message>
    <message>
        <source>About %1 is still needed, mostly as retained values.</source>
        <translation>Etwa %1 werden noch gebraucht, vor allem als Retained-Werte.</translation>
    </message>
    <message>
        <source>About %1 is kept for up to a week.</source>
        <translation>Etwa %1 werden bis zu einer Woche aufbewahrt.</translation>
    </message>
    <message>
        <source>About %1 is kept, mostly for a first consumer. A retention rule can remove it.</source>
        <translation>Etwa %1 werden aufbewahrt, vor allem für einen ersten Abnehmer. Eine Aufbewahrungsregel kann sie entfernen.</translation>
    </message>
    <message>
        <source>About %1 is kept, mostly until its ttl ends.</source>
        <translation>Etwa %1 werden aufbewahrt, vor allem bis zum Ende ihrer Lebensdauer.</translation>
    </message>
    <message>
        <source>About %1 is still needed, mostly by the MQTT session %2.</source>
        <translation>Etwa %1 werden noch gebraucht, vor allem von der MQTT-Sitzung %2.</translation>
    </message>
    <message>
        <source>About %1 is kept for a short time.</source>
        <translation>Etwa %1 werden für kurze Zeit aufbewahrt.</translation>
    </message>
    <message>
        <source>senders are refused</source>
        <translation>Absender werden abgelehnt</translation>
    </message>
    <message>
        <source>Oldest: %1.</source>
        <translation>Älteste: %1.</translation>
    </message>
</context>
<context>
    <name>ActiveFaultRow</name>
    <message>
        <source>%1: %2, heals in %3</source>
        <translation>%1: %2, heilt in %3</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>Heal now</source>
        <translation>Jetzt heilen</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>ActiveFaults</name>
    <message>
        <source>each heals by itself</source>
        <translation>jeder heilt von selbst</translation>
    </message>
    <message>
        <source>Active faults</source>
        <translation>Aktive Fehler</translation>
    </message>
    <message>
        <source>None. No fault is injected on any node.</source>
        <translation>Keine. Auf keinem Knoten ist ein Fehler eingespeist.</translation>
    </message>
</context>
<context>
    <name>AttemptDrawer</name>
    <message>
        <source>The event has no response yet. If none arrives within 15 s, check that a deliverer (dsmsg-bridge) is running.</source>
        <translation>Das Ereignis hat noch keine Antwort. Kommt binnen 15 s keine, prüfen Sie, ob ein Zusteller (dsmsg-bridge) läuft.</translation>
    </message>
    <message>
        <source>Attempt %1</source>
        <translation>Versuch %1</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>Gesendet</translation>
    </message>
    <message>
        <source>Took</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Start of the response</source>
        <translation>Anfang der Antwort</translation>
    </message>
    <message>
        <source>Why there is no response</source>
        <translation>Warum keine Antwort kam</translation>
    </message>
    <message>
        <source>The response has no body.</source>
        <translation>Die Antwort hat keinen Inhalt.</translation>
    </message>
    <message>
        <source>All attempts of this event</source>
        <translation>Alle Versuche dieses Ereignisses</translation>
    </message>
</context>
<context>
    <name>AttemptEvent</name>
    <message>
        <source>Discard this event?</source>
        <translation>Dieses Ereignis verwerfen?</translation>
    </message>
    <message>
        <source>The endpoint will not get this event. The next event with the same key can then be sent.</source>
        <translation>Der Endpunkt bekommt dieses Ereignis nicht. Danach kann das nächste mit demselben Schlüssel gesendet werden.</translation>
    </message>
    <message>
        <source>Discard it</source>
        <translation>Verwerfen</translation>
    </message>
    <message>
        <source>The event will be sent again.</source>
        <translation>Das Ereignis wird erneut gesendet.</translation>
    </message>
    <message>
        <source>Event #%1</source>
        <translation>Ereignis #%1</translation>
    </message>
    <message>
        <source>Next attempt</source>
        <translation>Nächster Versuch</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>Topic</translation>
    </message>
    <message>
        <source>test event</source>
        <translation>Testereignis</translation>
    </message>
    <message>
        <source>Id</source>
        <translation>Id</translation>
    </message>
    <message>
        <source>Send it again</source>
        <translation>Erneut senden</translation>
    </message>
    <message>
        <source>Discard…</source>
        <translation>Verwerfen …</translation>
    </message>
</context>
<context>
    <name>AttemptTable</name>
    <message>
        <source>All attempts</source>
        <translation>Alle Versuche</translation>
    </message>
    <message>
        <source>Failed attempts</source>
        <translation>Fehlversuche</translation>
    </message>
    <message>
        <source>Which attempts</source>
        <translation>Welche Versuche</translation>
    </message>
    <message>
        <source>Find an event by id or #seq</source>
        <translation>Ereignis nach Id oder #Seq suchen</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>Ereignis</translation>
    </message>
    <message>
        <source>Response</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>Topic</translation>
    </message>
    <message>
        <source>Response body</source>
        <translation>Text der Antwort</translation>
    </message>
    <message>
        <source>Took</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Event state</source>
        <translation>Stand des Ereignisses</translation>
    </message>
    <message>
        <source>The last 1000 attempts are searched.</source>
        <translation>Durchsucht werden die letzten 1000 Versuche.</translation>
    </message>
    <message>
        <source>This endpoint has no such event</source>
        <translation>Dieser Endpunkt hat kein solches Ereignis</translation>
    </message>
    <message>
        <source>No attempt has failed</source>
        <translation>Kein Versuch ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>No attempt yet</source>
        <translation>Noch kein Versuch</translation>
    </message>
    <message>
        <source>Page %1 of the last 1000 attempts. Find an older event by its id.</source>
        <translation>Seite %1 der letzten 1000 Versuche. Ein älteres Ereignis finden Sie über seine Id.</translation>
    </message>
    <message>
        <source>List of attempts</source>
        <translation>Liste der Versuche</translation>
    </message>
    <message>
        <source>test event</source>
        <translation>Testereignis</translation>
    </message>
</context>
<context>
    <name>BacklogChart</name>
    <message>
        <source>waiting</source>
        <translation>wartend</translation>
    </message>
    <message>
        <source>Jobs</source>
        <translation>Aufträge</translation>
    </message>
    <message>
        <source>dead</source>
        <translation>tot</translation>
    </message>
    <message>
        <source>failures</source>
        <translation>Fehlschläge</translation>
    </message>
</context>
<context>
    <name>BackupPanel</name>
    <message>
        <source>The backup is verified: %1. Messages: %2, up to seq %3.</source>
        <translation>Die Sicherung ist geprüft: %1. Nachrichten: %2, bis Nr. %3.</translation>
    </message>
    <message>
        <source>No backup was written: %1</source>
        <translation>Es wurde keine Sicherung geschrieben: %1</translation>
    </message>
    <message>
        <source>The backup was cancelled, and left no file.</source>
        <translation>Die Sicherung wurde abgebrochen und hat keine Datei hinterlassen.</translation>
    </message>
    <message>
        <source>Backup</source>
        <translation>Sicherung</translation>
    </message>
    <message>
        <source>Backups (*.backup)</source>
        <translation>Sicherungen (*.backup)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Write a backup to a new file</source>
        <translation>Sicherung in eine neue Datei schreiben</translation>
    </message>
    <message>
        <source>One file with all messages, queues and rules. The cluster keeps running during the backup. dsmsg restore starts a new cluster from the file.</source>
        <translation>Eine Datei mit allen Nachrichten, Warteschlangen und Regeln. Der Cluster arbeitet während der Sicherung weiter. dsmsg restore startet aus der Datei einen neuen Cluster.</translation>
    </message>
    <message>
        <source>Write a backup…</source>
        <translation>Sichern…</translation>
    </message>
    <message>
        <source>Verifying %1</source>
        <translation>%1 werden geprüft</translation>
    </message>
    <message>
        <source>Written: %1</source>
        <translation>Geschrieben: %1</translation>
    </message>
    <message>
        <source>Cancel the backup</source>
        <translation>Die Sicherung abbrechen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
</context>
<context>
    <name>BarButton</name>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>BarHealth</name>
    <message>
        <source>Health: %1</source>
        <translation>Zustand: %1</translation>
    </message>
</context>
<context>
    <name>BehaviourPanel</name>
    <message>
        <source>Behaviour</source>
        <translation>Verhalten</translation>
    </message>
    <message>
        <source>Connect to the last cluster at startup</source>
        <translation>Beim Start mit dem letzten Cluster verbinden</translation>
    </message>
    <message>
        <source>Only while the window is in the background.</source>
        <translation>Nur solange das Fenster im Hintergrund ist.</translation>
    </message>
    <message>
        <source>Closing with an embedded cluster</source>
        <translation>Schließen, während ein eingebetteter Cluster läuft</translation>
    </message>
    <message>
        <source>Ask</source>
        <translation>Fragen</translation>
    </message>
    <message>
        <source>Stop it</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>Let it run</source>
        <translation>Weiterlaufen lassen</translation>
    </message>
    <message>
        <source>Auto-refresh</source>
        <translation>Automatisch aktualisieren</translation>
    </message>
    <message>
        <source>When this is off, the pages change only when you press F5.</source>
        <translation>Ist dies ausgeschaltet, ändern sich die Seiten nur, wenn Sie F5 drücken.</translation>
    </message>
    <message>
        <source>This desktop has no system tray, so a cluster cannot keep running without the window.</source>
        <translation>Dieser Desktop hat keinen Infobereich. Ohne das Fenster kann ein Cluster deshalb nicht weiterlaufen.</translation>
    </message>
    <message>
        <source>Notify of outages and of work that needs attention</source>
        <translation>Bei Ausfällen und stockender Arbeit benachrichtigen</translation>
    </message>
</context>
<context>
    <name>BridgeDrawer</name>
    <message>
        <source>The cluster no longer knows this bridge.</source>
        <translation>Der Cluster kennt diese Brücke nicht mehr.</translation>
    </message>
    <message>
        <source>The bridge has not reported for more than 90 s. Check that dsmsg-bridge is running and can reach the cluster.</source>
        <translation>Die Brücke hat sich seit mehr als 90 s nicht gemeldet. Prüfen Sie, ob dsmsg-bridge läuft und den Cluster erreicht.</translation>
    </message>
    <message>
        <source>Some messages were refused. dsmsg-bridge --set-aside lists them with their reasons.</source>
        <translation>Einige Nachrichten wurden abgelehnt. dsmsg-bridge --set-aside zeigt sie mit ihren Gründen.</translation>
    </message>
    <message>
        <source>Copies to</source>
        <translation>Kopiert nach</translation>
    </message>
    <message>
        <source>Copies from</source>
        <translation>Kopiert von</translation>
    </message>
    <message>
        <source>Waiting messages</source>
        <translation>Wartende Nachrichten</translation>
    </message>
    <message>
        <source>Copied per minute</source>
        <translation>Kopiert je Minute</translation>
    </message>
    <message>
        <source>Copied in total</source>
        <translation>Kopiert insgesamt</translation>
    </message>
    <message>
        <source>Failures</source>
        <translation>Fehlschläge</translation>
    </message>
    <message>
        <source>Set aside</source>
        <translation>Beiseitegelegt</translation>
    </message>
    <message>
        <source>Last report</source>
        <translation>Letzte Meldung</translation>
    </message>
</context>
<context>
    <name>BridgesPanel</name>
    <message>
        <source>silent: is dsmsg-bridge running?</source>
        <translation>schweigt: läuft dsmsg-bridge?</translation>
    </message>
    <message>
        <source>%1/min</source>
        <translation>%1/min</translation>
    </message>
    <message>
        <source>%1/s</source>
        <translation>%1/s</translation>
    </message>
    <message>
        <source>%1 behind, %2</source>
        <translation>%1 zurück, %2</translation>
    </message>
    <message>
        <source>%1 set aside, %2</source>
        <translation>%1 beiseitegelegt, %2</translation>
    </message>
    <message>
        <source>Bridges</source>
        <translation>Brücken</translation>
    </message>
    <message>
        <source>%1, to %2</source>
        <translation>%1, nach %2</translation>
    </message>
    <message>
        <source>%1, from %2</source>
        <translation>%1, aus %2</translation>
    </message>
</context>
<context>
    <name>BufferPanel</name>
    <message>
        <source>Delivery buffer</source>
        <translation>Auslieferungspuffer</translation>
    </message>
    <message>
        <source>Deliver now</source>
        <translation>Jetzt ausliefern</translation>
    </message>
    <message>
        <source>Waiting now</source>
        <translation>Wartet jetzt</translation>
    </message>
    <message>
        <source>Ready for delivery</source>
        <translation>Bereit zur Auslieferung</translation>
    </message>
    <message>
        <source>Window</source>
        <translation>Fenster</translation>
    </message>
    <message>
        <source>How long a message waits for earlier ones</source>
        <translation>Wie lange eine Nachricht auf frühere wartet</translation>
    </message>
    <message>
        <source>Watermark</source>
        <translation>Wasserstand</translation>
    </message>
    <message>
        <source>Delivered</source>
        <translation>Ausgeliefert</translation>
    </message>
    <message>
        <source>Reordered</source>
        <translation>Umgeordnet</translation>
    </message>
    <message>
        <source>Placed before a message that had arrived earlier</source>
        <translation>Vor eine Nachricht gestellt, die früher ankam</translation>
    </message>
    <message>
        <source>Late</source>
        <translation>Spät</translation>
    </message>
    <message>
        <source>Dropped</source>
        <translation>Verworfen</translation>
    </message>
    <message>
        <source>Deliver all waiting messages?</source>
        <translation>Alle wartenden Nachrichten ausliefern?</translation>
    </message>
    <message>
        <source>Every node delivers them now. A message that arrives later, but was sent before them, is marked late.</source>
        <translation>Jeder Knoten liefert sie jetzt aus. Eine Nachricht, die später ankommt, aber vor ihnen gesendet wurde, wird als spät markiert.</translation>
    </message>
    <message>
        <source>All older messages have been delivered</source>
        <translation>Alle älteren Nachrichten sind ausgeliefert</translation>
    </message>
    <message>
        <source>Arrived after the watermark had passed their time</source>
        <translation>Kamen an, als der Wasserstand ihre Zeit schon überschritten hatte</translation>
    </message>
    <message>
        <source>No message is ready for delivery. Messages that are ready are listed here.</source>
        <translation>Keine Nachricht ist zur Auslieferung bereit. Bereite Nachrichten stehen hier.</translation>
    </message>
    <message>
        <source>The first messages that are ready</source>
        <translation>Die ersten bereiten Nachrichten</translation>
    </message>
    <message>
        <source>Delivered just now</source>
        <translation>Gerade ausgeliefert</translation>
    </message>
    <message>
        <source>Buffer used</source>
        <translation>Puffer belegt</translation>
    </message>
    <message>
        <source>Longest wait</source>
        <translation>Längste Wartezeit</translation>
    </message>
</context>
<context>
    <name>BusyDot</name>
    <message>
        <source>Busy</source>
        <translation>In Arbeit</translation>
    </message>
</context>
<context>
    <name>BusyKeysPanel</name>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
    <message>
        <source>Keys that block jobs</source>
        <translation>Schlüssel, die Aufträge blockieren</translation>
    </message>
    <message>
        <source>No job waits for an earlier one with the same key.</source>
        <translation>Kein Auftrag wartet auf einen früheren mit demselben Schlüssel.</translation>
    </message>
    <message numerus="yes">
        <source>%1 wait(s) for #%2</source>
        <translation>
            <numerusform>%1 wartet auf #%2</numerusform>
            <numerusform>%1 warten auf #%2</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>CellTable</name>
    <message>
        <source>The list cannot be read</source>
        <translation>Die Liste lässt sich nicht lesen</translation>
    </message>
    <message>
        <source>Previous page</source>
        <translation>Vorige Seite</translation>
    </message>
    <message>
        <source>Next page</source>
        <translation>Nächste Seite</translation>
    </message>
</context>
<context>
    <name>Chart</name>
    <message>
        <source>Arrow keys move the crosshair. Plus and minus zoom.</source>
        <translation>Pfeiltasten bewegen das Fadenkreuz. Plus und Minus zoomen.</translation>
    </message>
    <message>
        <source>There is no data for this period.</source>
        <translation>Für diesen Zeitraum gibt es keine Daten.</translation>
    </message>
</context>
<context>
    <name>ClockCorrectionBand</name>
    <message>
        <source>before</source>
        <translation>vorher</translation>
    </message>
    <message>
        <source>after</source>
        <translation>nachher</translation>
    </message>
</context>
<context>
    <name>ClockCorrectionPanel</name>
    <message>
        <source>Correct a timestamp</source>
        <translation>Einen Zeitstempel korrigieren</translation>
    </message>
    <message>
        <source>Timestamp</source>
        <translation>Zeitstempel</translation>
    </message>
    <message>
        <source>seconds since 1970</source>
        <translation>Sekunden seit 1970</translation>
    </message>
    <message>
        <source>if its clock is known</source>
        <translation>falls seine Uhr bekannt ist</translation>
    </message>
    <message>
        <source>Sender</source>
        <translation>Absender</translation>
    </message>
    <message>
        <source>anybody</source>
        <translation>irgendwer</translation>
    </message>
    <message>
        <source>Correct</source>
        <translation>Korrigieren</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Jetzt</translation>
    </message>
    <message>
        <source>2 s late</source>
        <translation>2 s zu spät</translation>
    </message>
    <message>
        <source>Enter seconds since 1970.</source>
        <translation>Geben Sie Sekunden seit 1970 ein.</translation>
    </message>
</context>
<context>
    <name>ClockCorrectionResult</name>
    <message>
        <source>clock known</source>
        <translation>Uhr bekannt</translation>
    </message>
    <message>
        <source>clock not known</source>
        <translation>Uhr nicht bekannt</translation>
    </message>
</context>
<context>
    <name>ClockSyncPanel</name>
    <message>
        <source>Drift %1. It took %2.</source>
        <translation>Drift %1. Es dauerte %2.</translation>
    </message>
    <message>
        <source>Compared now</source>
        <translation>Jetzt verglichen</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
</context>
<context>
    <name>ClockTable</name>
    <message>
        <source>%1: %2, to within %3</source>
        <translation>%1: %2, auf %3 genau</translation>
    </message>
    <message>
        <source>Drift %1, round trip %2.</source>
        <translation>Drift %1, Umlaufzeit %2.</translation>
    </message>
    <message>
        <source>Asked %1.</source>
        <translation>Gefragt: %1.</translation>
    </message>
    <message>
        <source>%1 exchanges succeeded.</source>
        <translation>%1 Abgleiche sind gelungen.</translation>
    </message>
</context>
<context>
    <name>ClocksPage</name>
    <message>
        <source>Clocks</source>
        <translation>Uhren</translation>
    </message>
    <message>
        <source>Peers of %1</source>
        <translation>Peers von %1</translation>
    </message>
    <message>
        <source>This node has no peers to compare with, so its own clock is the cluster time.</source>
        <translation>Dieser Knoten hat keine Peers zum Vergleichen, daher ist seine eigene Uhr die Clusterzeit.</translation>
    </message>
    <message>
        <source>Clock offsets</source>
        <translation>Uhrversatz</translation>
    </message>
    <message>
        <source>Offsets</source>
        <translation>Versatz</translation>
    </message>
    <message>
        <source>Synchronise</source>
        <translation>Abgleichen</translation>
    </message>
    <message>
        <source>The nodes compare their clocks every second. This button compares them now, and shows which nodes succeeded.</source>
        <translation>Die Knoten vergleichen ihre Uhren jede Sekunde. Diese Schaltfläche vergleicht sie sofort und zeigt, welchen Knoten das gelang.</translation>
    </message>
    <message>
        <source>Try a correction</source>
        <translation>Korrektur ausprobieren</translation>
    </message>
    <message>
        <source>each clock minus this node&apos;s</source>
        <translation>jede Uhr minus die dieses Knotens</translation>
    </message>
    <message>
        <source>cluster time minus each clock, with its error bounds</source>
        <translation>Clusterzeit minus jede Uhr, mit Fehlergrenzen</translation>
    </message>
    <message>
        <source>Cluster time: %1</source>
        <translation>Clusterzeit: %1</translation>
    </message>
    <message>
        <source>Shows how the cluster would correct a sender&apos;s timestamp</source>
        <translation>Zeigt, wie der Cluster den Zeitstempel eines Absenders korrigieren würde</translation>
    </message>
</context>
<context>
    <name>ClosingHost</name>
    <message>
        <source>A cluster is running in this window</source>
        <translation>In diesem Fenster läuft ein Cluster</translation>
    </message>
    <message>
        <source>Do not ask again</source>
        <translation>Nicht mehr fragen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Let them run</source>
        <translation>Weiterlaufen lassen</translation>
    </message>
    <message>
        <source>Stop and close</source>
        <translation>Anhalten und schließen</translation>
    </message>
    <message>
        <source>Its nodes can stop with the window, or keep running with an icon in the system tray. Their messages stay on disk for the next start.</source>
        <translation>Seine Knoten können mit dem Fenster enden oder mit einem Symbol im Infobereich weiterlaufen. Ihre Nachrichten bleiben für den nächsten Start auf der Festplatte.</translation>
    </message>
    <message>
        <source>Its nodes stop with the window. Their messages stay on disk for the next start.</source>
        <translation>Seine Knoten enden mit dem Fenster. Ihre Nachrichten bleiben für den nächsten Start auf der Festplatte.</translation>
    </message>
</context>
<context>
    <name>ClusterPage</name>
    <message>
        <source>Summary</source>
        <translation>Übersicht</translation>
    </message>
    <message>
        <source>Views of the cluster</source>
        <translation>Ansichten des Clusters</translation>
    </message>
</context>
<context>
    <name>ClusterSummary</name>
    <message>
        <source>Summary</source>
        <translation>Übersicht</translation>
    </message>
    <message>
        <source>The cluster stores messages, but needs attention: see below.</source>
        <translation>Der Cluster speichert Nachrichten, braucht aber Aufmerksamkeit: siehe unten.</translation>
    </message>
    <message>
        <source>Yes. Every node works, and messages are stored.</source>
        <translation>Ja. Alle Knoten arbeiten, und Nachrichten werden gespeichert.</translation>
    </message>
    <message>
        <source>Is the cluster healthy?</source>
        <translation>Ist der Cluster in Ordnung?</translation>
    </message>
    <message>
        <source>%1. Every new message passes through it.</source>
        <translation>%1. Jede neue Nachricht läuft über ihn.</translation>
    </message>
    <message>
        <source>No node that the monitor can reach.</source>
        <translation>Kein Knoten, den der Monitor erreicht.</translation>
    </message>
    <message>
        <source>Which node is the leader?</source>
        <translation>Welcher Knoten ist Leader?</translation>
    </message>
    <message>
        <source>The cluster stops if its only voting node fails.</source>
        <translation>Der Cluster steht, wenn sein einziger stimmberechtigter Knoten ausfällt.</translation>
    </message>
    <message>
        <source>It needs %1 of its %2 voting nodes, and has %3.</source>
        <translation>Er braucht %1 seiner %2 stimmberechtigten Knoten und hat %3.</translation>
    </message>
    <message>
        <source>Too many have failed.</source>
        <translation>Zu viele sind ausgefallen.</translation>
    </message>
    <message>
        <source>None.</source>
        <translation>Keiner.</translation>
    </message>
    <message>
        <source>One.</source>
        <translation>Einer.</translation>
    </message>
    <message>
        <source>Up to %1.</source>
        <translation>Bis zu %1.</translation>
    </message>
    <message>
        <source>Unknown: no node answers.</source>
        <translation>Unbekannt: Kein Knoten antwortet.</translation>
    </message>
    <message>
        <source>Nodes without a vote do not count: %1.</source>
        <translation>Knoten ohne Stimme zählen nicht: %1.</translation>
    </message>
    <message>
        <source>The newest messages can be lost if the leader fails (async).</source>
        <translation>Die neuesten Nachrichten können verloren gehen, wenn der Leader ausfällt (async).</translation>
    </message>
    <message>
        <source>How many nodes may fail?</source>
        <translation>Wie viele Knoten dürfen ausfallen?</translation>
    </message>
    <message>
        <source>No. Not synchronised: %1.</source>
        <translation>Nein. Nicht synchronisiert: %1.</translation>
    </message>
    <message>
        <source>The clock is off on %1. The cluster corrects for that.</source>
        <translation>Die Uhr von %1 geht falsch. Der Cluster gleicht das aus.</translation>
    </message>
    <message>
        <source>Yes. The nodes agree on the time, to ±%1.</source>
        <translation>Ja. Die Knoten sind sich auf ±%1 einig.</translation>
    </message>
    <message>
        <source>Are the clocks in sync?</source>
        <translation>Laufen die Uhren synchron?</translation>
    </message>
    <message>
        <source>Unknown without a leader.</source>
        <translation>Ohne Leader unbekannt.</translation>
    </message>
    <message>
        <source>Yes, except those that came too late: %1.</source>
        <translation>Ja, außer den verspäteten: %1.</translation>
    </message>
    <message>
        <source>Yes.</source>
        <translation>Ja.</translation>
    </message>
    <message>
        <source>Waiting for their turn: %1.</source>
        <translation>Noch nicht an der Reihe: %1.</translation>
    </message>
    <message>
        <source>Are messages delivered in send-time order?</source>
        <translation>Werden Nachrichten nach Sendezeit geordnet zugestellt?</translation>
    </message>
    <message>
        <source>click a node for its details and actions</source>
        <translation>ein Klick auf einen Knoten zeigt Details und Aktionen</translation>
    </message>
    <message>
        <source>Each node</source>
        <translation>Die Knoten</translation>
    </message>
    <message>
        <source>Add a node</source>
        <translation>Einen Knoten aufnehmen</translation>
    </message>
</context>
<context>
    <name>ClusterVerdict</name>
    <message>
        <source>Healthy.</source>
        <translation>Gesund.</translation>
    </message>
    <message>
        <source>It does not accept messages yet.</source>
        <translation>Er nimmt noch keine Nachrichten an.</translation>
    </message>
    <message>
        <source>Acknowledged before majority (async).</source>
        <translation>Vor der Mehrheit bestätigt (async).</translation>
    </message>
    <message>
        <source>The disk of %1 is full.</source>
        <translation>Die Platte von %1 ist voll.</translation>
    </message>
    <message>
        <source>%1 is down.</source>
        <translation>%1 ist ausgefallen.</translation>
    </message>
    <message>
        <source>%1 is %2 entries behind.</source>
        <translation>%1 liegt %2 Einträge zurück.</translation>
    </message>
    <message>
        <source>Clocks are not synchronised on %1.</source>
        <translation>Auf %1 sind die Uhren nicht abgeglichen.</translation>
    </message>
    <message>
        <source>One fault is active.</source>
        <translation>Ein Fehler ist aktiv.</translation>
    </message>
    <message>
        <source>%1 faults are active.</source>
        <translation>%1 Fehler sind aktiv.</translation>
    </message>
    <message>
        <source>%1 does not answer this monitor, but %2 hears from it.</source>
        <translation>%1 antwortet diesem Monitor nicht, aber %2 hört von ihm.</translation>
    </message>
    <message>
        <source>%1 is silent.</source>
        <translation>%1 ist stumm.</translation>
    </message>
    <message>
        <source>No leader: %1</source>
        <translation>Kein Leader: %1</translation>
    </message>
    <message>
        <source>%1 of %2 nodes can be reached and %3 are needed; unreachable: %4.</source>
        <translation>%1 von %2 Knoten sind erreichbar, und %3 werden gebraucht; nicht erreichbar: %4.</translation>
    </message>
    <message>
        <source>%1 should be the leader, but does not answer this monitor.</source>
        <translation>%1 müsste Leader sein, antwortet diesem Monitor aber nicht.</translation>
    </message>
    <message>
        <source>%1 asks for votes in term %2.</source>
        <translation>%1 bittet um Stimmen für Term %2.</translation>
    </message>
    <message>
        <source>%1 says: %2</source>
        <translation>%1 sagt: %2</translation>
    </message>
    <message>
        <source>an election has not begun yet.</source>
        <translation>eine Wahl hat noch nicht begonnen.</translation>
    </message>
    <message>
        <source>%1 and %2 cannot reach each other</source>
        <translation>%1 und %2 erreichen einander nicht</translation>
    </message>
    <message>
        <source>%1 does not hear from %2</source>
        <translation>%1 hört nichts von %2</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>%1 is the only voter: the cluster cannot work without it.</source>
        <translation>%1 hat die einzige Stimme: Ohne ihn kann der Cluster nicht arbeiten.</translation>
    </message>
    <message>
        <source>Storage of %1 failed: this node stores no new messages.</source>
        <translation>Der Speicher von %1 ist ausgefallen: Dieser Knoten speichert keine neuen Nachrichten.</translation>
    </message>
    <message>
        <source>%1 is not a voter: the cluster keeps working without it.</source>
        <translation>%1 hat keine Stimme: Der Cluster läuft ohne ihn weiter.</translation>
    </message>
    <message>
        <source>No message can be stored: %1 leads term %2, but hears from only %3 of %4 nodes, and %5 are needed. It does not hear from %6.</source>
        <translation>Keine Nachricht kann gespeichert werden: %1 führt Term %2, hört aber nur von %3 der %4 Knoten, und %5 sind nötig. Er hört nichts von %6.</translation>
    </message>
    <message>
        <source>No message can be stored: %1 of %2 nodes have disk space for it, and %3 are needed.</source>
        <translation>Keine Nachricht kann gespeichert werden: %1 von %2 Knoten haben Plattenplatz dafür, und %3 sind nötig.</translation>
    </message>
    <message>
        <source>No message can be stored, and there has been no leader for %1: %2</source>
        <translation>Keine Nachricht kann gespeichert werden, und seit %1 gibt es keinen Leader: %2</translation>
    </message>
</context>
<context>
    <name>ColumnTitle</name>
    <message>
        <source>Sort by %1</source>
        <translation>Nach %1 sortieren</translation>
    </message>
</context>
<context>
    <name>CommandPalette</name>
    <message>
        <source>Command</source>
        <translation>Befehl</translation>
    </message>
    <message>
        <source>Nothing found</source>
        <translation>Nichts gefunden</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>Befehle</translation>
    </message>
    <message>
        <source>Go to a page, a queue, a job, a node or an id, or run a command</source>
        <translation>Zu einer Seite, Warteschlange, einem Auftrag, Knoten oder einer ID springen, oder einen Befehl ausführen</translation>
    </message>
    <message>
        <source>No page, queue, job, inbox, node or command has this name, and no message that you may read has this id. Topics and Webhooks have their own search.</source>
        <translation>Keine Seite oder Warteschlange und kein Auftrag, Posteingang, Knoten oder Befehl heißt so, und keine Nachricht, die Sie lesen dürfen, hat diese ID. Topics und Webhooks haben eine eigene Suche.</translation>
    </message>
</context>
<context>
    <name>Commands</name>
    <message>
        <source>Show %1</source>
        <translation>%1 zeigen</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Read from %1</source>
        <translation>Von %1 lesen</translation>
    </message>
    <message>
        <source>Copy curl for the status of %1</source>
        <translation>curl für den Status von %1 kopieren</translation>
    </message>
    <message>
        <source>Read from the whole cluster</source>
        <translation>Vom ganzen Cluster lesen</translation>
    </message>
    <message>
        <source>The curl line is on the clipboard.</source>
        <translation>Die curl-Zeile ist in der Zwischenablage.</translation>
    </message>
    <message>
        <source>Refresh now</source>
        <translation>Jetzt aktualisieren</translation>
    </message>
    <message>
        <source>Ask every node for its status</source>
        <translation>Jeden Knoten nach seinem Status fragen</translation>
    </message>
    <message>
        <source>Stop refreshing</source>
        <translation>Aktualisieren anhalten</translation>
    </message>
    <message>
        <source>Start refreshing</source>
        <translation>Wieder aktualisieren</translation>
    </message>
    <message>
        <source>Disconnect</source>
        <translation>Trennen</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Show the leader</source>
        <translation>Den Leader zeigen</translation>
    </message>
    <message>
        <source>Connect to a cluster…</source>
        <translation>Mit einem Cluster verbinden …</translation>
    </message>
    <message>
        <source>Connect to %1</source>
        <translation>Mit %1 verbinden</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>Design</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>Hell</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>Dunkel</translation>
    </message>
    <message>
        <source>High contrast</source>
        <translation>Hoher Kontrast</translation>
    </message>
    <message>
        <source>Desktop theme</source>
        <translation>Design des Desktops</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>Sprache</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>Tasten</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>Beenden</translation>
    </message>
    <message>
        <source>Heal everything</source>
        <translation>Alles heilen</translation>
    </message>
    <message>
        <source>Ends every fault on every node</source>
        <translation>Beendet jeden Fehler auf jedem Knoten</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Kill the leader</source>
        <translation>Leader abschießen</translation>
    </message>
    <message>
        <source>Pause the leader for 5 s</source>
        <translation>Leader 5 s anhalten</translation>
    </message>
    <message>
        <source>Kill %1?</source>
        <translation>%1 abschießen?</translation>
    </message>
    <message>
        <source>Kill</source>
        <translation>Abschießen</translation>
    </message>
    <message>
        <source>Pause %1 for 5 s?</source>
        <translation>%1 für 5 s anhalten?</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pause</translation>
    </message>
    <message>
        <source>All pages show the data of this node</source>
        <translation>Alle Seiten zeigen die Daten dieses Knotens</translation>
    </message>
    <message>
        <source>The pages keep their current data</source>
        <translation>Die Seiten behalten ihre aktuellen Daten</translation>
    </message>
    <message>
        <source>Stop the example</source>
        <translation>Beispiel anhalten</translation>
    </message>
    <message>
        <source>Run the example</source>
        <translation>Beispiel starten</translation>
    </message>
    <message>
        <source>Run the example on a local cluster</source>
        <translation>Beispiel auf einem lokalen Cluster starten</translation>
    </message>
    <message>
        <source>Shows queues, webhooks and MQTT devices in action</source>
        <translation>Zeigt Warteschlangen, Webhooks und MQTT-Geräte im Betrieb</translation>
    </message>
    <message>
        <source>Take the tour</source>
        <translation>Rundgang machen</translation>
    </message>
    <message>
        <source>Take the tour on a local cluster</source>
        <translation>Rundgang auf einem lokalen Cluster machen</translation>
    </message>
    <message>
        <source>Break it</source>
        <translation>Stören</translation>
    </message>
</context>
<context>
    <name>ConcernsPanel</name>
    <message>
        <source>What needs attention</source>
        <translation>Was Aufmerksamkeit braucht</translation>
    </message>
</context>
<context>
    <name>ConfirmDialog</name>
    <message>
        <source>Continue</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
</context>
<context>
    <name>ConfirmHost</name>
    <message>
        <source>Continue</source>
        <translation>Weiter</translation>
    </message>
</context>
<context>
    <name>ConnectCard</name>
    <message>
        <source>Connect to a cluster</source>
        <translation>Mit einem Cluster verbinden</translation>
    </message>
    <message>
        <source>Profiles</source>
        <translation>Profile</translation>
    </message>
    <message>
        <source>Address of a node</source>
        <translation>Adresse eines Knotens</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>Verbinden</translation>
    </message>
    <message>
        <source>Enter an address, such as 127.0.0.1:8000.</source>
        <translation>Geben Sie eine Adresse ein, etwa 127.0.0.1:8000.</translation>
    </message>
    <message>
        <source>The address of one node is enough: the monitor discovers the others. Faults can be injected into nodes started with --fault-injection.</source>
        <translation>Die Adresse eines Knotens genügt: Der Monitor findet die anderen. In Knoten, die mit --fault-injection gestartet wurden, lassen sich Fehler einspeisen.</translation>
    </message>
</context>
<context>
    <name>ConnectDialog</name>
    <message>
        <source>Network</source>
        <translation>Netzwerk</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Datenbank</translation>
    </message>
    <message>
        <source>Globe</source>
        <translation>Globus</translation>
    </message>
    <message>
        <source>Flask</source>
        <translation>Kolben</translation>
    </message>
    <message>
        <source>House</source>
        <translation>Haus</translation>
    </message>
    <message>
        <source>Flag</source>
        <translation>Fahne</translation>
    </message>
    <message>
        <source>Shield</source>
        <translation>Schild</translation>
    </message>
    <message>
        <source>Blue</source>
        <translation>Blau</translation>
    </message>
    <message>
        <source>Orange</source>
        <translation>Orange</translation>
    </message>
    <message>
        <source>Green</source>
        <translation>Grün</translation>
    </message>
    <message>
        <source>Pink</source>
        <translation>Rosa</translation>
    </message>
    <message>
        <source>Light blue</source>
        <translation>Hellblau</translation>
    </message>
    <message>
        <source>Red</source>
        <translation>Rot</translation>
    </message>
    <message>
        <source>Yellow</source>
        <translation>Gelb</translation>
    </message>
    <message>
        <source>Grey</source>
        <translation>Grau</translation>
    </message>
    <message>
        <source>Change the profile</source>
        <translation>Profil ändern</translation>
    </message>
    <message>
        <source>Save this cluster as a profile</source>
        <translation>Diesen Cluster als Profil speichern</translation>
    </message>
    <message>
        <source>Connect to a cluster</source>
        <translation>Mit einem Cluster verbinden</translation>
    </message>
    <message>
        <source>Address of a node</source>
        <translation>Adresse eines Knotens</translation>
    </message>
    <message>
        <source>One address is enough: the monitor discovers the other nodes. Separate several by commas.</source>
        <translation>Eine Adresse genügt: Der Monitor findet die anderen Knoten. Trennen Sie mehrere durch Kommas.</translation>
    </message>
    <message>
        <source>Name, to save it as a profile</source>
        <translation>Name, um ihn als Profil zu speichern</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>leave empty to connect once</source>
        <translation>leer lassen, um nur einmal zu verbinden</translation>
    </message>
    <message>
        <source>Colour</source>
        <translation>Farbe</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Save and connect</source>
        <translation>Speichern und verbinden</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>Verbinden</translation>
    </message>
    <message>
        <source>Icon</source>
        <translation>Symbol</translation>
    </message>
    <message>
        <source>The nodes, the CA and the token file come from dsmsg&apos;s profiles.toml. A token entered here overrides the token file.</source>
        <translation>Die Knoten, die CA und die Token-Datei stammen aus der profiles.toml von dsmsg. Ein hier eingegebenes Token hat Vorrang vor der Token-Datei.</translation>
    </message>
</context>
<context>
    <name>ConnectionState</name>
    <message>
        <source>Paused</source>
        <translation>Angehalten</translation>
    </message>
    <message>
        <source>Connecting</source>
        <translation>Verbinde</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>Live</translation>
    </message>
    <message>
        <source>Polling</source>
        <translation>Abfrage</translation>
    </message>
    <message>
        <source>Partly live</source>
        <translation>Teilweise live</translation>
    </message>
    <message>
        <source>Stale</source>
        <translation>Veraltet</translation>
    </message>
    <message>
        <source>No answer</source>
        <translation>Keine Antwort</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Abgewiesen</translation>
    </message>
    <message>
        <source>Auto-refresh is off, so the data may be stale. Click to turn it on.</source>
        <translation>Automatisches Aktualisieren ist aus, daher können die Daten veraltet sein. Ein Klick schaltet es ein.</translation>
    </message>
    <message>
        <source>Only endpoints</source>
        <translation>Nur Endpunkte</translation>
    </message>
</context>
<context>
    <name>ConsumeRight</name>
    <message>
        <source>This needs the right “consume:%2”, which the token “%1” does not have.</source>
        <translation>Dafür ist das Recht „consume:%2“ nötig, das dem Token „%1“ fehlt.</translation>
    </message>
    <message>
        <source>Your token may not open this</source>
        <translation>Ihr Token darf das nicht öffnen</translation>
    </message>
    <message>
        <source>To view the jobs, “observe” and “read:%1” are enough.</source>
        <translation>Zum Ansehen der Aufträge genügen „observe“ und „read:%1“.</translation>
    </message>
</context>
<context>
    <name>CsvCells</name>
    <message>
        <source>the payload is not valid JSON; text must be in quotes</source>
        <translation>der Inhalt ist kein gültiges JSON; Text muss in Anführungszeichen stehen</translation>
    </message>
    <message>
        <source>payload and payload_json are both filled in</source>
        <translation>payload und payload_json sind beide ausgefüllt</translation>
    </message>
    <message>
        <source>the headers are not a JSON object of strings, such as {&quot;trace&quot;:&quot;1&quot;}</source>
        <translation>die Header sind kein JSON-Objekt aus Texten wie {&quot;trace&quot;:&quot;1&quot;}</translation>
    </message>
    <message>
        <source>priority must be a whole number from -9 to 9</source>
        <translation>priority muss eine ganze Zahl von -9 bis 9 sein</translation>
    </message>
    <message>
        <source>Times without a zone are read in this computer&apos;s zone, %1.</source>
        <translation>Zeiten ohne Zeitzone gelten in der dieses Rechners, %1.</translation>
    </message>
</context>
<context>
    <name>CsvDrafts</name>
    <message>
        <source>%1 fields, but %2 columns</source>
        <translation>%1 Felder, aber %2 Spalten</translation>
    </message>
    <message>
        <source>Left out, because a message has no such field: %1.</source>
        <translation>Weggelassen, weil eine Nachricht kein solches Feld hat: %1.</translation>
    </message>
    <message>
        <source>Columns that make the payload: %1.</source>
        <translation>Spalten, die den Inhalt bilden: %1.</translation>
    </message>
    <message>
        <source>Line %1 leaves columns empty that the other lines fill in: %2. If it is a total or names units, delete it, and import the file again.</source>
        <translation>Zeile %1 lässt Spalten leer, die die anderen Zeilen füllen: %2. Ist sie eine Summe oder nennt sie Einheiten, dann löschen Sie sie und importieren Sie die Datei noch einmal.</translation>
    </message>
    <message>
        <source>The first line must name the columns: payload or payload_json, and optionally sender, recipient, msg_id, ts, ttl. Without a payload column, the other columns become the payload.</source>
        <translation>Die erste Zeile muss die Spalten nennen: payload oder payload_json, dazu nach Wunsch sender, recipient, msg_id, ts, ttl. Ohne eine Spalte für den Inhalt werden die übrigen Spalten zum Inhalt.</translation>
    </message>
    <message>
        <source>The column &apos;headers&apos; is used only if each filled cell is a JSON object of strings, such as {&quot;trace&quot;:&quot;1&quot;}. The cell in line %1 is not.</source>
        <translation>Die Spalte headers liefert nur Header, wenn jede gefüllte Zelle ein JSON-Objekt aus Texten ist, etwa {&quot;trace&quot;:&quot;1&quot;}. Die Zelle in Zeile %1 ist keines.</translation>
    </message>
    <message>
        <source>Left out, because no cell has a valid value for that field of a message: %1.</source>
        <translation>Weggelassen, weil keine Zelle ein Wert für dieses Feld einer Nachricht ist: %1.</translation>
    </message>
    <message>
        <source>These columns set fields of the message only if there is also a column payload or payload_json: %1.</source>
        <translation>Diese Spalten setzen Felder der Nachricht nur neben einer Spalte payload oder payload_json: %1.</translation>
    </message>
    <message>
        <source>Columns without a name are left out: number %1. Name them in the first line, or delete a title above the names.</source>
        <translation>Spalten ohne Namen werden weggelassen: Nummer %1. Benennen Sie sie in der ersten Zeile, oder löschen Sie einen Titel über den Namen.</translation>
    </message>
    <message>
        <source>Line %1 seems to be a total. If so, delete it, and import the file again.</source>
        <translation>Zeile %1 scheint eine Summe zu sein. Wenn ja, löschen Sie sie und importieren Sie die Datei erneut.</translation>
    </message>
    <message>
        <source>The first line is taken as the names of the columns, and is not sent, but &apos;%1&apos; looks like a value. Add a line of names above it, and import the file again.</source>
        <translation>Die erste Zeile gilt als Namen der Spalten und wird nicht gesendet, aber „%1“ sieht wie ein Wert aus. Fügen Sie darüber eine Zeile mit Namen ein und importieren Sie die Datei erneut.</translation>
    </message>
</context>
<context>
    <name>CsvHeader</name>
    <message>
        <source>The columns cannot be read. Line %1: %2.</source>
        <translation>Die Spalten sind nicht lesbar. Zeile %1: %2.</translation>
    </message>
    <message>
        <source>There is no column &apos;%1&apos;; did you mean %2? Correct it in the first line, and import the file again.</source>
        <translation>Eine Spalte „%1“ gibt es nicht; ist %2 gemeint? Berichtigen Sie die erste Zeile und importieren Sie die Datei noch einmal.</translation>
    </message>
    <message>
        <source>Line %1 names the columns. Delete the lines above it, and import the file again.</source>
        <translation>Zeile %1 nennt die Spalten. Löschen Sie die Zeilen darüber und importieren Sie die Datei noch einmal.</translation>
    </message>
    <message>
        <source>The column &apos;%1&apos; appears twice. Rename or delete one, and import the file again.</source>
        <translation>Die Spalte „%1“ kommt zweimal vor. Benennen Sie eine um oder löschen Sie sie, und importieren Sie die Datei noch einmal.</translation>
    </message>
    <message>
        <source>Line %1 seems to name the columns. Delete the lines above it, and import the file again. If it is a message, name each column in the first line, and put cells that contain a separator in quotes.</source>
        <translation>Zeile %1 scheint die Spalten zu nennen. Löschen Sie die Zeilen darüber und importieren Sie die Datei noch einmal. Ist sie eine Nachricht, dann benennen Sie jede Spalte in der ersten Zeile und setzen Sie Zellen mit einem Trennzeichen in Anführungszeichen.</translation>
    </message>
</context>
<context>
    <name>CsvReader</name>
    <message>
        <source>text after a closing quote; a quote inside is written twice</source>
        <translation>Text nach einem schließenden Anführungszeichen; eines im Text wird verdoppelt</translation>
    </message>
    <message>
        <source>a quote is opened here and never closed; nothing from here on is read</source>
        <translation>ein Anführungszeichen wird hier geöffnet und nie geschlossen; ab hier wird nichts gelesen</translation>
    </message>
</context>
<context>
    <name>CurlLine</name>
    <message>
        <source>Copied</source>
        <translation>Kopiert</translation>
    </message>
    <message>
        <source>Copy as curl %1</source>
        <translation>Als curl kopieren %1</translation>
    </message>
    <message>
        <source>Copy as a command</source>
        <translation>Als Befehl kopieren</translation>
    </message>
</context>
<context>
    <name>DelayedPanel</name>
    <message>
        <source>Awaiting retry</source>
        <translation>Vor neuem Versuch</translation>
    </message>
    <message>
        <source>For later</source>
        <translation>Für später</translation>
    </message>
    <message>
        <source>Kind of delayed jobs</source>
        <translation>Art der verzögerten Aufträge</translation>
    </message>
</context>
<context>
    <name>DeliveryList</name>
    <message>
        <source>Message %1, %2, from %3 to %4: %5</source>
        <translation>Nachricht %1, %2, von %3 an %4: %5</translation>
    </message>
    <message>
        <source>#%1</source>
        <translation>#%1</translation>
    </message>
    <message>
        <source>late</source>
        <translation>spät</translation>
    </message>
    <message>
        <source>No messages that this token may read. Messages to other recipients are hidden.</source>
        <translation>Keine Nachrichten, die dieses Token lesen darf. Nachrichten an andere Empfänger sind verborgen.</translation>
    </message>
    <message>
        <source>The messages are hidden from this token. Reading them needs the right &quot;read&quot;.</source>
        <translation>Die Nachrichten sind für dieses Token verborgen. Zum Lesen braucht es das Recht „read“.</translation>
    </message>
    <message>
        <source>The messages cannot be read: %1.</source>
        <translation>Die Nachrichten lassen sich nicht lesen: %1.</translation>
    </message>
    <message>
        <source>The messages cannot be read while no node answers.</source>
        <translation>Die Nachrichten lassen sich nicht lesen, solange kein Knoten antwortet.</translation>
    </message>
    <message>
        <source>There is no message yet. Send one.</source>
        <translation>Es gibt noch keine Nachricht. Senden Sie eine.</translation>
    </message>
</context>
<context>
    <name>DeviceActions</name>
    <message>
        <source>Grant the right…</source>
        <translation>Recht gewähren…</translation>
    </message>
    <message>
        <source>Change its rights…</source>
        <translation>Rechte ändern…</translation>
    </message>
    <message>
        <source>Raise the limit…</source>
        <translation>Limit erhöhen…</translation>
    </message>
    <message>
        <source>Extend the token…</source>
        <translation>Token verlängern…</translation>
    </message>
    <message>
        <source>Set the password…</source>
        <translation>Passwort setzen…</translation>
    </message>
    <message>
        <source>Change its login…</source>
        <translation>Anmeldung ändern…</translation>
    </message>
    <message>
        <source>Create a user…</source>
        <translation>Benutzer anlegen…</translation>
    </message>
    <message>
        <source>Create this user…</source>
        <translation>Diesen Benutzer anlegen…</translation>
    </message>
    <message>
        <source>The device is not connected.</source>
        <translation>Das Gerät ist nicht verbunden.</translation>
    </message>
    <message>
        <source>The connection is closed.</source>
        <translation>Die Verbindung ist geschlossen.</translation>
    </message>
    <message>
        <source>The session is deleted.</source>
        <translation>Die Sitzung ist gelöscht.</translation>
    </message>
    <message>
        <source>Close its connection</source>
        <translation>Verbindung schließen</translation>
    </message>
    <message>
        <source>A persistent session stays, and the device may connect again.</source>
        <translation>Eine dauerhafte Sitzung bleibt, und das Gerät darf sich wieder verbinden.</translation>
    </message>
    <message>
        <source>Delete its session…</source>
        <translation>Sitzung löschen…</translation>
    </message>
    <message>
        <source>Delete the session of %1?</source>
        <translation>Die Sitzung von %1 löschen?</translation>
    </message>
    <message>
        <source>The device is disconnected. It loses its subscriptions and the messages that are waiting for it.</source>
        <translation>Das Gerät wird getrennt. Es verliert seine Abos und die Nachrichten, die auf es warten.</translation>
    </message>
    <message>
        <source>Delete it</source>
        <translation>Löschen</translation>
    </message>
</context>
<context>
    <name>DeviceDetail</name>
    <message>
        <source>user %1</source>
        <translation>Benutzer %1</translation>
    </message>
    <message>
        <source>offline since %1</source>
        <translation>offline seit %1</translation>
    </message>
    <message>
        <source>its session ends %1</source>
        <translation>seine Sitzung endet am %1</translation>
    </message>
    <message>
        <source>Subscriptions: %1</source>
        <translation>Abonnements: %1</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
    <message>
        <source>Refused at %1</source>
        <translation>Von %1 abgewiesen</translation>
    </message>
    <message>
        <source>Closed by %1</source>
        <translation>Von %1 getrennt</translation>
    </message>
    <message>
        <source>Dropped at %1</source>
        <translation>Von %1 verworfen</translation>
    </message>
    <message>
        <source>Left %1</source>
        <translation>Hat %1 verlassen</translation>
    </message>
    <message>
        <source>%1 times</source>
        <translation>%1-mal</translation>
    </message>
    <message>
        <source>Open device</source>
        <translation>Geöffnetes Gerät</translation>
    </message>
    <message>
        <source>Copy the client id</source>
        <translation>Client-ID kopieren</translation>
    </message>
    <message>
        <source>Close the device</source>
        <translation>Gerät schließen</translation>
    </message>
    <message>
        <source>Device details</source>
        <translation>Angaben zum Gerät</translation>
    </message>
</context>
<context>
    <name>DeviceLine</name>
    <message>
        <source>Device</source>
        <translation>Gerät</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Subscriptions</source>
        <translation>Abos</translation>
    </message>
    <message>
        <source>Backlog</source>
        <translation>Rückstau</translation>
    </message>
    <message>
        <source>Last refusal or disconnect</source>
        <translation>Letzte Ablehnung oder Trennung</translation>
    </message>
</context>
<context>
    <name>DevicesPast</name>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Devices</source>
        <translation>Geräte</translation>
    </message>
    <message>
        <source>in</source>
        <translation>ein</translation>
    </message>
    <message>
        <source>out</source>
        <translation>aus</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>abgelehnt</translation>
    </message>
    <message>
        <source>online</source>
        <translation>online</translation>
    </message>
    <message>
        <source>refusals</source>
        <translation>Ablehnungen</translation>
    </message>
</context>
<context>
    <name>DevicesView</name>
    <message>
        <source>Search devices</source>
        <translation>Geräte suchen</translation>
    </message>
    <message>
        <source>Id, user, address, filter or reason</source>
        <translation>ID, Benutzer, Adresse, Filter oder Grund</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Alle</translation>
    </message>
    <message>
        <source>Online</source>
        <translation>Online</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>Offline</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Abgewiesen</translation>
    </message>
    <message>
        <source>Not MQTT</source>
        <translation>Kein MQTT</translation>
    </message>
    <message>
        <source>Which devices</source>
        <translation>Welche Geräte</translation>
    </message>
    <message>
        <source>Seeing devices needs the right &quot;administer&quot;, which the token &quot;%1&quot; does not have.</source>
        <translation>Um Geräte zu sehen, braucht es das Recht „administer“, das dem Token „%1“ fehlt.</translation>
    </message>
    <message>
        <source>Devices</source>
        <translation>Geräte</translation>
    </message>
    <message>
        <source>A device appears here when it connects by MQTT, or tries to.</source>
        <translation>Ein Gerät erscheint hier, sobald es sich per MQTT verbindet oder es versucht.</translation>
    </message>
    <message>
        <source>No device</source>
        <translation>Kein Gerät</translation>
    </message>
    <message>
        <source>No answer from %1. Their connections and refusals are missing from this list.</source>
        <translation>Keine Antwort von %1. Die dortigen Verbindungen und Abweisungen fehlen in dieser Liste.</translation>
    </message>
    <message>
        <source>Only the first 20 000 sessions, and as many clients per node, are listed. To find another device, search for its full client id.</source>
        <translation>Nur die ersten 20 000 Sitzungen und ebenso viele Clients je Knoten sind aufgeführt. Ein anderes Gerät finden Sie über seine vollständige Client-ID.</translation>
    </message>
    <message>
        <source>Nodes of version 1.0 list only their first 1000 connected clients. Upgrade them to see sessions and refusals.</source>
        <translation>Knoten der Version 1.0 nennen nur ihre ersten 1000 verbundenen Clients. Aktualisieren Sie sie, um Sitzungen und Abweisungen zu sehen.</translation>
    </message>
</context>
<context>
    <name>DisksPanel</name>
    <message>
        <source>Free disk space</source>
        <translation>Freier Plattenplatz</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>ausgefallen</translation>
    </message>
    <message>
        <source>below its reserve</source>
        <translation>unter der Reserve</translation>
    </message>
    <message>
        <source>Messages use %1, ids of removed messages %2, the log %3.</source>
        <translation>Nachrichten belegen %1, IDs entfernter Nachrichten %2, das Log %3.</translation>
    </message>
    <message>
        <source>At the current rate the disk will be full in %1.</source>
        <translation>Wenn es so weitergeht, ist die Platte in %1 voll.</translation>
    </message>
    <message>
        <source>full in %1</source>
        <translation>voll in %1</translation>
    </message>
</context>
<context>
    <name>DraftCheck</name>
    <message>
        <source>%1 holds half of a surrogate pair</source>
        <translation>%1 enthält ein halbes Surrogatpaar</translation>
    </message>
    <message>
        <source>%1 is longer than %2 bytes</source>
        <translation>%1 ist länger als %2 Bytes</translation>
    </message>
    <message>
        <source>a recipient cannot be named &apos;%1&apos;; choose another name</source>
        <translation>ein Empfänger kann nicht „%1“ heißen; wählen Sie einen anderen Namen</translation>
    </message>
    <message>
        <source>ttl must be a positive number of seconds, at most 5e11</source>
        <translation>ttl muss eine positive Zahl von Sekunden sein, höchstens 5e11</translation>
    </message>
    <message>
        <source>delay must be a number of seconds from 0 to 2e12</source>
        <translation>delay muss eine Zahl von Sekunden von 0 bis 2e12 sein</translation>
    </message>
    <message>
        <source>give delay or at, not both</source>
        <translation>geben Sie delay oder at an, nicht beides</translation>
    </message>
    <message>
        <source>ttl ends before the message is due; ttl counts from the arrival, so make it longer</source>
        <translation>ttl endet, bevor die Nachricht fällig ist; ttl zählt ab der Ankunft, wählen Sie also einen größeren Wert</translation>
    </message>
    <message>
        <source>the payload is nested deeper than %1 levels</source>
        <translation>der Inhalt ist tiefer als %1 Ebenen verschachtelt</translation>
    </message>
    <message>
        <source>the payload is larger than 32 MiB</source>
        <translation>der Inhalt ist größer als 32 MiB</translation>
    </message>
</context>
<context>
    <name>DraftMaker</name>
    <message>
        <source>The sender</source>
        <translation>Der Absender</translation>
    </message>
    <message>
        <source>The recipient</source>
        <translation>Der Empfänger</translation>
    </message>
    <message>
        <source>The message id</source>
        <translation>Die Nachrichten-Id</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1: %2.</translation>
    </message>
    <message>
        <source>%1 is longer than %2 bytes.</source>
        <translation>%1 ist länger als %2 Bytes.</translation>
    </message>
    <message>
        <source>Line %1, column %2: %3.</source>
        <translation>Zeile %1, Spalte %2: %3.</translation>
    </message>
    <message>
        <source>The timestamp must be a number of seconds since 1970, or nothing.</source>
        <translation>Der Zeitstempel muss eine Anzahl Sekunden seit 1970 sein oder leer.</translation>
    </message>
    <message>
        <source>The time to live must be a number of seconds over 0, or nothing.</source>
        <translation>Die Lebensdauer muss eine Anzahl Sekunden über 0 sein oder leer.</translation>
    </message>
    <message>
        <source>The key</source>
        <translation>Der Schlüssel</translation>
    </message>
    <message>
        <source>The group</source>
        <translation>Die Gruppe</translation>
    </message>
    <message>
        <source>The headers</source>
        <translation>Die Header</translation>
    </message>
    <message>
        <source>The id space</source>
        <translation>Der Id-Raum</translation>
    </message>
    <message>
        <source>Give a delay in seconds, or a due time in seconds since 1970, or neither.</source>
        <translation>Geben Sie eine Verzögerung in Sekunden oder eine Fälligkeit in Sekunden seit 1970 an, oder keines von beiden.</translation>
    </message>
    <message>
        <source>The priority must be a whole number from -9 to 9, or nothing.</source>
        <translation>Die Priorität muss eine ganze Zahl von -9 bis 9 sein, oder leer.</translation>
    </message>
    <message>
        <source>The content type must be a type such as text/csv, or nothing.</source>
        <translation>Der Inhaltstyp muss ein Typ wie text/csv sein, oder leer.</translation>
    </message>
    <message>
        <source>The payload has %1 bytes; a typed one may have %2.</source>
        <translation>Der Inhalt hat %1 Bytes; ein eingegebener darf %2 haben.</translation>
    </message>
</context>
<context>
    <name>DrawerHost</name>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Peer</source>
        <translation>Peer</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>Ereignis</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>Schließen (Esc)</translation>
    </message>
    <message>
        <source>Bridge</source>
        <translation>Brücke</translation>
    </message>
    <message>
        <source>Attempt</source>
        <translation>Versuch</translation>
    </message>
</context>
<context>
    <name>EndpointForm</name>
    <message>
        <source>Create the endpoint</source>
        <translation>Endpunkt anlegen</translation>
    </message>
    <message>
        <source>Change the endpoint</source>
        <translation>Endpunkt ändern</translation>
    </message>
    <message>
        <source>New endpoint</source>
        <translation>Neuer Endpunkt</translation>
    </message>
    <message>
        <source>Change the endpoint %1</source>
        <translation>Endpunkt %1 ändern</translation>
    </message>
    <message>
        <source>The endpoint is created.</source>
        <translation>Der Endpunkt ist angelegt.</translation>
    </message>
    <message>
        <source>The endpoint is changed.</source>
        <translation>Der Endpunkt ist geändert.</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>letters, digits, - _ and dots</source>
        <translation>Buchstaben, Ziffern, - _ und Punkte</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>One per line. + stands for one level, and # for the rest.</source>
        <translation>Ein Filter je Zeile. + steht für eine Ebene, # für den Rest.</translation>
    </message>
    <message>
        <source>Topic filters</source>
        <translation>Topic-Filter</translation>
    </message>
    <message>
        <source>Write each header as Name: value.</source>
        <translation>Schreiben Sie jeden Header als Name: Wert.</translation>
    </message>
    <message>
        <source>Whatever you enter replaces %1.</source>
        <translation>Ihre Eingabe ersetzt %1.</translation>
    </message>
    <message>
        <source>Optional. They are sent with each request.</source>
        <translation>Optional. Sie werden mit jeder Anfrage gesendet.</translation>
    </message>
    <message>
        <source>Headers</source>
        <translation>Header</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Beschreibung</translation>
    </message>
    <message>
        <source>Sign as</source>
        <translation>Signieren als</translation>
    </message>
    <message>
        <source>Secret</source>
        <translation>Geheimnis</translation>
    </message>
    <message>
        <source>a random one</source>
        <translation>ein zufälliges</translation>
    </message>
    <message>
        <source>unchanged</source>
        <translation>unverändert</translation>
    </message>
    <message>
        <source>Discard the waiting and dead events that do not match the new topics</source>
        <translation>Wartende und tote Ereignisse verwerfen, die nicht zu den neuen Topics passen</translation>
    </message>
    <message>
        <source>Remove the headers</source>
        <translation>Die Header entfernen</translation>
    </message>
    <message>
        <source>Stop signing with the previous secret</source>
        <translation>Nicht mehr mit dem vorigen Geheimnis signieren</translation>
    </message>
    <message>
        <source>A comma is part of the topic. For several filters, write one per line.</source>
        <translation>Ein Komma gehört zum Topic. Schreiben Sie mehrere Filter in je eine Zeile.</translation>
    </message>
</context>
<context>
    <name>EndpointHeader</name>
    <message>
        <source>Remove the endpoint %1?</source>
        <translation>Endpunkt %1 entfernen?</translation>
    </message>
    <message>
        <source>The endpoint gets no more events. Its undelivered events are discarded: %1 waiting, and %2 dead.</source>
        <translation>Der Endpunkt bekommt keine Ereignisse mehr. Die noch nicht zugestellten werden verworfen: %1 wartende und %2 tote.</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>All endpoints</source>
        <translation>Alle Endpunkte</translation>
    </message>
    <message>
        <source>The endpoint is removed.</source>
        <translation>Der Endpunkt ist entfernt.</translation>
    </message>
    <message>
        <source>Test…</source>
        <translation>Testen …</translation>
    </message>
    <message>
        <source>Replay…</source>
        <translation>Wiederholen …</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>Its events wait until you resume it.</source>
        <translation>Seine Ereignisse warten, bis Sie ihn fortsetzen.</translation>
    </message>
    <message>
        <source>More actions</source>
        <translation>Weitere Aktionen</translation>
    </message>
    <message>
        <source>Change…</source>
        <translation>Ändern …</translation>
    </message>
    <message>
        <source>Show the secret</source>
        <translation>Geheimnis zeigen</translation>
    </message>
    <message>
        <source>Rotate the secret…</source>
        <translation>Geheimnis erneuern …</translation>
    </message>
    <message>
        <source>Open its queue</source>
        <translation>Seine Warteschlange öffnen</translation>
    </message>
    <message>
        <source>Remove…</source>
        <translation>Entfernen …</translation>
    </message>
</context>
<context>
    <name>EndpointPast</name>
    <message>
        <source>Attempts</source>
        <translation>Versuche</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>delivered</source>
        <translation>zugestellt</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>gescheitert</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>wartend</translation>
    </message>
    <message>
        <source>dead</source>
        <translation>tot</translation>
    </message>
</context>
<context>
    <name>EndpointTable</name>
    <message>
        <source>Endpoint</source>
        <translation>Endpunkt</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Last delivery</source>
        <translation>Letzte Zustellung</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Wartend</translation>
    </message>
    <message>
        <source>Dead</source>
        <translation>Tot</translation>
    </message>
    <message>
        <source>Delivered</source>
        <translation>Zugestellt</translation>
    </message>
    <message>
        <source>Last response</source>
        <translation>Letzte Antwort</translation>
    </message>
    <message>
        <source>An endpoint is a URL that gets the messages of some topics as signed webhooks. Failed deliveries are retried for three days.</source>
        <translation>Ein Endpunkt ist eine URL, die die Nachrichten bestimmter Topics als signierte Webhooks bekommt. Fehlgeschlagene Zustellungen werden drei Tage lang wiederholt.</translation>
    </message>
    <message>
        <source>No endpoint yet</source>
        <translation>Noch kein Endpunkt</translation>
    </message>
    <message>
        <source>Nothing found</source>
        <translation>Nichts gefunden</translation>
    </message>
    <message>
        <source>These nodes run an earlier version, which has no endpoints.</source>
        <translation>Auf diesen Knoten läuft eine frühere Version, die keine Endpunkte kennt.</translation>
    </message>
    <message>
        <source>%1 to %2 of %3</source>
        <translation>%1 bis %2 von %3</translation>
    </message>
    <message>
        <source>List of endpoints</source>
        <translation>Liste der Endpunkte</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
</context>
<context>
    <name>EndpointTerms</name>
    <message>
        <source>0: no limit</source>
        <translation>0: unbegrenzt</translation>
    </message>
    <message>
        <source>Requests per second</source>
        <translation>Anfragen je Sekunde</translation>
    </message>
    <message>
        <source>Requests in %1</source>
        <translation>Anfragen in %1</translation>
    </message>
    <message>
        <source>Concurrent requests</source>
        <translation>Gleichzeitige Anfragen</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>Versuche</translation>
    </message>
    <message>
        <source>Enter numbers, such as 5, 300, 1800.</source>
        <translation>Geben Sie Zahlen ein, etwa 5, 300, 1800.</translation>
    </message>
    <message>
        <source>Seconds between attempts</source>
        <translation>Sekunden zwischen den Versuchen</translation>
    </message>
    <message>
        <source>from 5 s to a day</source>
        <translation>von 5 s bis zu einem Tag</translation>
    </message>
</context>
<context>
    <name>EndpointView</name>
    <message>
        <source>Topics: %1</source>
        <translation>Topics: %1</translation>
    </message>
    <message>
        <source>Requests are also signed with the previous secret until %1.</source>
        <translation>Anfragen werden bis %1 auch mit dem vorigen Geheimnis signiert.</translation>
    </message>
    <message>
        <source>The cluster has disabled this endpoint, and its events are waiting: %1.</source>
        <translation>Der Cluster hat diesen Endpunkt abgeschaltet, und seine Ereignisse warten: %1.</translation>
    </message>
    <message>
        <source>The cluster has disabled this endpoint. Its events wait until it is resumed.</source>
        <translation>Der Cluster hat diesen Endpunkt abgeschaltet. Seine Ereignisse warten, bis er fortgesetzt wird.</translation>
    </message>
    <message>
        <source>This endpoint is paused. Its events wait until it is resumed.</source>
        <translation>Dieser Endpunkt ist angehalten. Seine Ereignisse warten, bis er fortgesetzt wird.</translation>
    </message>
    <message>
        <source>Every attempt since %1 has failed, %2 in all. Fix the receiver or the address, and then replay the failed events.</source>
        <translation>Seit %1 ist jeder Versuch fehlgeschlagen, insgesamt %2. Reparieren Sie den Empfänger oder korrigieren Sie die Adresse, und wiederholen Sie dann die fehlgeschlagenen Ereignisse.</translation>
    </message>
    <message>
        <source>No request is sent to this endpoint before %1.</source>
        <translation>Vor %1 geht keine Anfrage an diesen Endpunkt.</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>wartend</translation>
    </message>
    <message>
        <source>of them delayed</source>
        <translation>davon verzögert</translation>
    </message>
    <message>
        <source>dead</source>
        <translation>tot</translation>
    </message>
    <message>
        <source>delivered</source>
        <translation>zugestellt</translation>
    </message>
    <message>
        <source>last delivery</source>
        <translation>letzte Zustellung</translation>
    </message>
    <message>
        <source>Show all endpoints</source>
        <translation>Alle Endpunkte zeigen</translation>
    </message>
    <message>
        <source>To see its address and attempts, or to change it, you need the right “endpoint:%1”.</source>
        <translation>Um seine Adresse und Versuche zu sehen oder ihn zu ändern, brauchen Sie das Recht „endpoint:%1“.</translation>
    </message>
    <message>
        <source>The endpoint “%1” does not exist</source>
        <translation>Den Endpunkt „%1“ gibt es nicht</translation>
    </message>
    <message>
        <source>This token may only observe the endpoint</source>
        <translation>Dieses Token darf den Endpunkt nur beobachten</translation>
    </message>
</context>
<context>
    <name>EventDrawer</name>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Peer</source>
        <translation>Peer</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>Term</translation>
    </message>
    <message>
        <source>Entry</source>
        <translation>Eintrag</translation>
    </message>
    <message>
        <source>Cluster time</source>
        <translation>Clusterzeit</translation>
    </message>
    <message>
        <source>Within this margin, an event of another node may have happened before or after this event</source>
        <translation>Innerhalb dieser Spanne kann ein Ereignis eines anderen Knotens vor oder nach diesem geschehen sein</translation>
    </message>
    <message>
        <source>Why: %1</source>
        <translation>Warum: %1</translation>
    </message>
    <message>
        <source>two seconds before and after</source>
        <translation>zwei Sekunden davor und danach</translation>
    </message>
    <message>
        <source>Show %1</source>
        <translation>%1 zeigen</translation>
    </message>
    <message>
        <source>On the timeline</source>
        <translation>Auf der Zeitachse</translation>
    </message>
    <message>
        <source>Accurate to</source>
        <translation>Genau auf</translation>
    </message>
    <message>
        <source>Other events</source>
        <translation>Andere Ereignisse</translation>
    </message>
</context>
<context>
    <name>EventLane</name>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message numerus="yes">
        <source>and %n more at this moment</source>
        <translation>
            <numerusform>und %n weiteres in diesem Moment</numerusform>
            <numerusform>und %n weitere in diesem Moment</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>EventRow</name>
    <message>
        <source>at the same time as the one before</source>
        <translation>gleichzeitig mit dem vorigen</translation>
    </message>
</context>
<context>
    <name>ExportControl</name>
    <message>
        <source>CSV (*.csv)</source>
        <translation>CSV (*.csv)</translation>
    </message>
    <message>
        <source>JSON lines (*.jsonl)</source>
        <translation>JSON-Zeilen (*.jsonl)</translation>
    </message>
    <message>
        <source>%1 messages were written to %2.</source>
        <translation>%1 Nachrichten wurden in %2 geschrieben.</translation>
    </message>
    <message>
        <source>%1 messages, %2</source>
        <translation>%1 Nachrichten, %2</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Exportieren</translation>
    </message>
    <message>
        <source>Cancel the export</source>
        <translation>Export abbrechen</translation>
    </message>
    <message>
        <source>CSV, for a spreadsheet</source>
        <translation>CSV, für eine Tabelle</translation>
    </message>
    <message>
        <source>JSON lines, an exact copy</source>
        <translation>JSON-Zeilen, als exakte Kopie</translation>
    </message>
    <message>
        <source>Export what matches the filter</source>
        <translation>Exportieren, was zum Filter passt</translation>
    </message>
    <message>
        <source>Export all messages</source>
        <translation>Alle Nachrichten exportieren</translation>
    </message>
    <message>
        <source>Export the matches</source>
        <translation>Die Treffer exportieren</translation>
    </message>
</context>
<context>
    <name>ExposedNote</name>
    <message>
        <source>Create the first token…</source>
        <translation>Erstes Token ausstellen…</translation>
    </message>
    <message>
        <source>Anyone who can reach %1 may read, send and remove everything. The first token turns authentication on.</source>
        <translation>Jeder, der %1 erreicht, darf alles lesen, senden und entfernen. Das erste Token schaltet die Authentifizierung ein.</translation>
    </message>
</context>
<context>
    <name>FactRow</name>
    <message>
        <source>Copy %1</source>
        <translation>%1 kopieren</translation>
    </message>
</context>
<context>
    <name>FailedActions</name>
    <message>
        <source>Run all jobs that await a retry now?</source>
        <translation>Alle Aufträge, die auf einen neuen Versuch warten, jetzt ausführen?</translation>
    </message>
    <message numerus="yes">
        <source>Run %1 job(s) now?</source>
        <translation>
            <numerusform>%1 Auftrag jetzt ausführen?</numerusform>
            <numerusform>%1 Aufträge jetzt ausführen?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Revive %1 dead job(s)?</source>
        <translation>
            <numerusform>%1 toten Auftrag wiederbeleben?</numerusform>
            <numerusform>%1 tote Aufträge wiederbeleben?</numerusform>
        </translation>
    </message>
    <message>
        <source>Workers get them again, and their attempt counts start over.</source>
        <translation>Worker bekommen sie wieder, und die Versuche zählen von vorn.</translation>
    </message>
    <message>
        <source>Run them</source>
        <translation>Ausführen</translation>
    </message>
    <message>
        <source>Revive them</source>
        <translation>Wiederbeleben</translation>
    </message>
    <message numerus="yes">
        <source>Discard %1 dead job(s)?</source>
        <translation>
            <numerusform>%1 toten Auftrag verwerfen?</numerusform>
            <numerusform>%1 tote Aufträge verwerfen?</numerusform>
        </translation>
    </message>
    <message>
        <source>More jobs have died since you were asked, and nothing has been discarded yet. Jobs that die before you confirm are discarded too. To discard only the jobs that you have seen, select them.</source>
        <translation>Seit der letzten Frage sind weitere Aufträge gestorben; noch wurde nichts verworfen. Aufträge, die vor Ihrer Bestätigung sterben, werden auch verworfen. Um nur die gesehenen Aufträge zu verwerfen, wählen Sie sie aus.</translation>
    </message>
    <message>
        <source>Discard for good</source>
        <translation>Endgültig verwerfen</translation>
    </message>
    <message>
        <source>A discarded job cannot be revived. Its message stays in the log and in the inbox.</source>
        <translation>Ein verworfener Auftrag lässt sich nicht wiederbeleben. Seine Nachricht bleibt im Log und im Posteingang.</translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s) discarded.</source>
        <translation>
            <numerusform>%1 Auftrag verworfen.</numerusform>
            <numerusform>%1 Aufträge verworfen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s) due now.</source>
        <translation>
            <numerusform>%1 Auftrag ist jetzt fällig.</numerusform>
            <numerusform>%1 Aufträge sind jetzt fällig.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s) revived.</source>
        <translation>
            <numerusform>%1 Auftrag wiederbelebt.</numerusform>
            <numerusform>%1 Aufträge wiederbelebt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Search the reasons</source>
        <translation>Gründe durchsuchen</translation>
    </message>
    <message>
        <source>Run all now…</source>
        <translation>Alle jetzt ausführen …</translation>
    </message>
    <message>
        <source>Revive all…</source>
        <translation>Alle wiederbeleben …</translation>
    </message>
    <message>
        <source>Run %1 now</source>
        <translation>%1 jetzt ausführen</translation>
    </message>
    <message>
        <source>Revive %1</source>
        <translation>%1 wiederbeleben</translation>
    </message>
    <message>
        <source>Discard all…</source>
        <translation>Alle verwerfen …</translation>
    </message>
    <message>
        <source>Discard %1…</source>
        <translation>%1 verwerfen …</translation>
    </message>
    <message>
        <source>Each job makes its next attempt now, and that attempt counts towards its limit. Jobs that were sent for later keep their due times.</source>
        <translation>Jeder Auftrag macht seinen nächsten Versuch sofort, und dieser Versuch zählt mit. Für später gesendete Aufträge behalten ihre Termine.</translation>
    </message>
    <message>
        <source>Run all failed jobs again?</source>
        <translation>Alle gescheiterten Aufträge erneut ausführen?</translation>
    </message>
    <message numerus="yes">
        <source>Run %1 failed job(s) again?</source>
        <translation>
            <numerusform>%1 gescheiterten Auftrag erneut ausführen?</numerusform>
            <numerusform>%1 gescheiterte Aufträge erneut ausführen?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s) will run again.</source>
        <translation>
            <numerusform>%1 Auftrag wird erneut ausgeführt.</numerusform>
            <numerusform>%1 Aufträge werden erneut ausgeführt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Run all again…</source>
        <translation>Alle erneut ausführen…</translation>
    </message>
    <message>
        <source>Run %1 again</source>
        <translation>%1 erneut ausführen</translation>
    </message>
</context>
<context>
    <name>FailedHeading</name>
    <message>
        <source>%1 of %2 selected</source>
        <translation>%1 von %2 ausgewählt</translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s) with this reason</source>
        <translation>
            <numerusform>%1 Auftrag mit diesem Grund</numerusform>
            <numerusform>%1 Aufträge mit diesem Grund</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s), the next one first</source>
        <translation>
            <numerusform>%1 Auftrag</numerusform>
            <numerusform>%1 Aufträge, der nächste zuerst</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s), most recent failure first</source>
        <translation>
            <numerusform>%1 Auftrag</numerusform>
            <numerusform>%1 Aufträge, neuester Fehler zuerst</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. Only the %2 that are due first are loaded.</source>
        <translation>%1. Nur die %2 zuerst fälligen sind geladen.</translation>
    </message>
    <message>
        <source>%1. The list does not update while you point at it.</source>
        <translation>%1. Die Liste steht still, solange der Zeiger darauf ruht.</translation>
    </message>
    <message>
        <source>%1. Of %2 dead jobs, only the %3 that were sent first are loaded.</source>
        <translation>%1. Von %2 toten sind nur die %3 zuerst gesendeten geladen.</translation>
    </message>
    <message>
        <source>%1. Of %2 dead jobs, only the %3 that were sent last are loaded.</source>
        <translation>%1. Von %2 toten sind nur die %3 zuletzt gesendeten geladen.</translation>
    </message>
    <message>
        <source>Select all</source>
        <translation>Alle auswählen</translation>
    </message>
    <message>
        <source>Show all reasons</source>
        <translation>Alle Gründe zeigen</translation>
    </message>
    <message>
        <source>%1. Only the %2 that were sent last are loaded.</source>
        <translation>%1. Nur die %2 zuletzt gesendeten sind geladen.</translation>
    </message>
</context>
<context>
    <name>FailedPanel</name>
    <message>
        <source>Reasons</source>
        <translation>Gründe</translation>
    </message>
    <message>
        <source>Jobs that await a retry</source>
        <translation>Aufträge, die auf einen neuen Versuch warten</translation>
    </message>
    <message>
        <source>Dead jobs</source>
        <translation>Tote Aufträge</translation>
    </message>
    <message>
        <source>This queue is long, so only a part of it was searched. Find a job by its id.</source>
        <translation>Diese Warteschlange ist lang, daher wurde nur ein Teil durchsucht. Suchen Sie einen Auftrag über seine Id.</translation>
    </message>
    <message>
        <source>The search is case-sensitive.</source>
        <translation>Die Suche unterscheidet Groß- und Kleinschreibung.</translation>
    </message>
    <message>
        <source>No such job was found</source>
        <translation>Kein solcher Auftrag gefunden</translation>
    </message>
    <message>
        <source>No reason contains “%1”</source>
        <translation>Kein Grund enthält „%1“</translation>
    </message>
    <message>
        <source>No job awaits a retry</source>
        <translation>Kein Auftrag wartet auf einen neuen Versuch</translation>
    </message>
    <message>
        <source>No dead jobs</source>
        <translation>Keine toten Aufträge</translation>
    </message>
    <message>
        <source>Failed jobs</source>
        <translation>Gescheiterte Aufträge</translation>
    </message>
    <message>
        <source>No failed jobs</source>
        <translation>Keine gescheiterten Aufträge</translation>
    </message>
</context>
<context>
    <name>FailedRow</name>
    <message>
        <source>Select %1</source>
        <translation>%1 auswählen</translation>
    </message>
    <message>
        <source>no reason was given</source>
        <translation>kein Grund genannt</translation>
    </message>
    <message numerus="yes">
        <source>%n attempt(s)</source>
        <translation>
            <numerusform>%n Versuch</numerusform>
            <numerusform>%n Versuche</numerusform>
        </translation>
    </message>
    <message>
        <source>next on %1</source>
        <translation>wieder am %1</translation>
    </message>
    <message>
        <source>Run %1 now</source>
        <translation>%1 jetzt ausführen</translation>
    </message>
    <message>
        <source>Revive %1</source>
        <translation>%1 wiederbeleben</translation>
    </message>
    <message>
        <source>Run %1 again</source>
        <translation>%1 erneut ausführen</translation>
    </message>
</context>
<context>
    <name>FaultKinds</name>
    <message>
        <source>to everybody</source>
        <translation>zu allen</translation>
    </message>
    <message>
        <source>from everybody</source>
        <translation>von allen</translation>
    </message>
    <message>
        <source>from and to everybody</source>
        <translation>von und zu allen</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pause</translation>
    </message>
    <message>
        <source>The node freezes, as under a debugger or in a long garbage collection.</source>
        <translation>Der Knoten steht still, wie unter einem Debugger oder in einer langen Speicherbereinigung.</translation>
    </message>
    <message>
        <source>Cut off</source>
        <translation>Abschneiden</translation>
    </message>
    <message>
        <source>Nothing passes between this node and the chosen peers, one way or both.</source>
        <translation>Zwischen diesem Knoten und den gewählten Peers kommt nichts durch, in eine oder beide Richtungen.</translation>
    </message>
    <message>
        <source>Slow links</source>
        <translation>Langsame Leitungen</translation>
    </message>
    <message>
        <source>Lossy links</source>
        <translation>Verlustreiche Leitungen</translation>
    </message>
    <message>
        <source>Wrong clock</source>
        <translation>Falsche Uhr</translation>
    </message>
    <message>
        <source>Drifting clock</source>
        <translation>Driftende Uhr</translation>
    </message>
    <message>
        <source>Full disk</source>
        <translation>Volle Platte</translation>
    </message>
    <message>
        <source>Slow disk</source>
        <translation>Langsame Platte</translation>
    </message>
    <message>
        <source>Failing fsync</source>
        <translation>fsync schlägt fehl</translation>
    </message>
    <message>
        <source>Failing reads</source>
        <translation>Lesen schlägt fehl</translation>
    </message>
    <message>
        <source>Every message to or from the peers is delayed by this time.</source>
        <translation>Jede Nachricht von oder zu den Peers wird um diese Zeit verzögert.</translation>
    </message>
    <message>
        <source>This share of the messages to or from the peers is lost.</source>
        <translation>Dieser Anteil der Nachrichten von oder zu den Peers geht verloren.</translation>
    </message>
    <message>
        <source>The node&apos;s clock is ahead by this time. A negative value sets it behind.</source>
        <translation>Die Uhr des Knotens geht um diese Zeit vor. Bei einem negativen Wert geht sie nach.</translation>
    </message>
    <message>
        <source>The node&apos;s clock runs too fast by this rate. A negative value makes it too slow.</source>
        <translation>Die Uhr des Knotens läuft um diesen Wert zu schnell. Bei einem negativen Wert läuft sie zu langsam.</translation>
    </message>
    <message>
        <source>The node can write only this much more data.</source>
        <translation>Der Knoten kann nur noch diese Datenmenge schreiben.</translation>
    </message>
    <message>
        <source>Every disk sync takes this much longer.</source>
        <translation>Jedes Sichern auf die Platte dauert um diese Zeit länger.</translation>
    </message>
    <message>
        <source>Syncs to the disk fail. The node stops writing until it is restarted.</source>
        <translation>Das Sichern auf die Platte schlägt fehl. Der Knoten schreibt nicht mehr, bis er neu gestartet wird.</translation>
    </message>
    <message>
        <source>Reads from the disk fail. A node that notices this keeps its data, and must be restarted.</source>
        <translation>Das Lesen von der Platte schlägt fehl. Ein Knoten, der das bemerkt, behält seine Daten und muss neu gestartet werden.</translation>
    </message>
</context>
<context>
    <name>FaultsPage</name>
    <message>
        <source>Faults</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Heal all</source>
        <translation>Alles heilen</translation>
    </message>
    <message>
        <source>Ends every fault on every node, and starts killed nodes again</source>
        <translation>Beendet jeden Fehler auf jedem Knoten und startet abgeschossene wieder</translation>
    </message>
    <message>
        <source>Inject a fault</source>
        <translation>Fehler einspeisen</translation>
    </message>
    <message>
        <source>Copy the option</source>
        <translation>Option kopieren</translation>
    </message>
    <message>
        <source>Copied: --fault-injection</source>
        <translation>Kopiert: --fault-injection</translation>
    </message>
    <message>
        <source>Break it</source>
        <translation>Stören</translation>
    </message>
    <message>
        <source>Inject faults on purpose, and check that no acknowledged message is lost.</source>
        <translation>Speisen Sie absichtlich Fehler ein und prüfen Sie, dass keine bestätigte Nachricht verloren geht.</translation>
    </message>
</context>
<context>
    <name>Field</name>
    <message>
        <source>Clear</source>
        <translation>Leeren</translation>
    </message>
    <message>
        <source>This field holds at most %1 characters. The rest is cut off.</source>
        <translation>Dieses Feld fasst höchstens %1 Zeichen. Der Rest wird abgeschnitten.</translation>
    </message>
</context>
<context>
    <name>FieldFormat</name>
    <message>
        <source>yes</source>
        <translation>ja</translation>
    </message>
    <message>
        <source>no</source>
        <translation>nein</translation>
    </message>
</context>
<context>
    <name>FieldGrid</name>
    <message>
        <source>%1 of %2: %3</source>
        <translation>%1 von %2: %3</translation>
    </message>
</context>
<context>
    <name>Figure</name>
    <message>
        <source>last known</source>
        <translation>zuletzt bekannt</translation>
    </message>
    <message>
        <source>never seen</source>
        <translation>nie gesehen</translation>
    </message>
</context>
<context>
    <name>FilterChip</name>
    <message>
        <source>any</source>
        <translation>beliebig</translation>
    </message>
    <message>
        <source>Any %1</source>
        <translation>%1 beliebig</translation>
    </message>
</context>
<context>
    <name>FormFields</name>
    <message>
        <source>Write each header on a line of its own, such as &quot;trace: 1&quot;.</source>
        <translation>Schreiben Sie jeden Header in eine eigene Zeile, etwa „trace: 1“.</translation>
    </message>
</context>
<context>
    <name>FoundList</name>
    <message>
        <source>Messages with this id</source>
        <translation>Nachrichten mit dieser Id</translation>
    </message>
    <message>
        <source>id space %1</source>
        <translation>Id-Raum %1</translation>
    </message>
    <message>
        <source>common id space</source>
        <translation>gemeinsamer Id-Raum</translation>
    </message>
</context>
<context>
    <name>FullestQueues</name>
    <message>
        <source>last known</source>
        <translation>zuletzt bekannt</translation>
    </message>
    <message>
        <source>jobs done per second: %1</source>
        <translation>erledigt je Sekunde: %1</translation>
    </message>
    <message>
        <source>Queues</source>
        <translation>Warteschlangen</translation>
    </message>
    <message>
        <source>All queues, the worst first</source>
        <translation>Alle Warteschlangen, die schlimmste zuerst</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Alle</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>wartend</translation>
    </message>
    <message>
        <source>dead</source>
        <translation>tot</translation>
    </message>
    <message>
        <source>All %1 queues</source>
        <translation>Alle %1</translation>
    </message>
    <message>
        <source>In total</source>
        <translation>Insgesamt</translation>
    </message>
    <message>
        <source>The queues are hidden from this token.</source>
        <translation>Die Warteschlangen sind diesem Token verborgen.</translation>
    </message>
    <message>
        <source>No queues yet. A recipient becomes a queue when a worker first asks for its messages.</source>
        <translation>Noch keine Warteschlangen. Ein Empfänger wird zur Warteschlange, sobald ein Worker nach seinen Nachrichten fragt.</translation>
    </message>
    <message>
        <source>The queues cannot be read right now.</source>
        <translation>Die Warteschlangen lassen sich gerade nicht lesen.</translation>
    </message>
    <message>
        <source>leased</source>
        <translation>in Arbeit</translation>
    </message>
    <message>
        <source>%1: %2 waiting, %3 leased, %4 dead</source>
        <translation>%1: %2 wartend, %3 in Arbeit, %4 tot</translation>
    </message>
</context>
<context>
    <name>GroupsPanel</name>
    <message>
        <source>Groups</source>
        <translation>Gruppen</translation>
    </message>
    <message>
        <source>No group is at its limit.</source>
        <translation>Keine Gruppe ist an ihrem Limit.</translation>
    </message>
    <message>
        <source>Until %1.</source>
        <translation>Bis %1.</translation>
    </message>
    <message>
        <source>Nothing holds the group back.</source>
        <translation>Nichts hält die Gruppe auf.</translation>
    </message>
    <message>
        <source>%1 of %2 leased</source>
        <translation>%1 von %2 in Arbeit</translation>
    </message>
    <message>
        <source>%1 leased</source>
        <translation>%1 in Arbeit</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>Angehalten</translation>
    </message>
    <message>
        <source>At its limit</source>
        <translation>Am Limit</translation>
    </message>
</context>
<context>
    <name>HistoryLine</name>
    <message>
        <source>retained</source>
        <translation>Retained</translation>
    </message>
</context>
<context>
    <name>HistoryRow</name>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>all</source>
        <translation>alle</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>Aktionen</translation>
    </message>
</context>
<context>
    <name>HistoryTab</name>
    <message>
        <source>The last 500 messages that you send from here are listed with their outcome.</source>
        <translation>Die letzten 500 von hier gesendeten Nachrichten stehen hier mit ihrem Ergebnis.</translation>
    </message>
    <message>
        <source>Nothing sent yet</source>
        <translation>Noch nichts gesendet</translation>
    </message>
    <message>
        <source>Sent messages</source>
        <translation>Gesendete Nachrichten</translation>
    </message>
    <message>
        <source>Kept on this machine: %1 of at most 500</source>
        <translation>Auf diesem Rechner: %1 von höchstens 500</translation>
    </message>
    <message>
        <source>Clear</source>
        <translation>Leeren</translation>
    </message>
    <message>
        <source>Clear the history?</source>
        <translation>Verlauf leeren?</translation>
    </message>
    <message>
        <source>Send again with a new id</source>
        <translation>Noch einmal senden, mit neuer Id</translation>
    </message>
    <message>
        <source>Send again with the same id</source>
        <translation>Noch einmal senden, mit derselben Id</translation>
    </message>
    <message>
        <source>Copy into the form</source>
        <translation>In das Formular übernehmen</translation>
    </message>
    <message>
        <source>Copy as a curl line</source>
        <translation>Als curl-Zeile kopieren</translation>
    </message>
    <message>
        <source>Show the message</source>
        <translation>Nachricht zeigen</translation>
    </message>
    <message>
        <source>Only this list is deleted. The messages stay in the cluster.</source>
        <translation>Nur diese Liste wird gelöscht. Die Nachrichten bleiben im Cluster.</translation>
    </message>
</context>
<context>
    <name>HookForm</name>
    <message>
        <source>Create the hook</source>
        <translation>Hook anlegen</translation>
    </message>
    <message>
        <source>Change the hook</source>
        <translation>Hook ändern</translation>
    </message>
    <message>
        <source>New hook</source>
        <translation>Neuer Hook</translation>
    </message>
    <message>
        <source>Change the hook %1</source>
        <translation>Hook %1 ändern</translation>
    </message>
    <message>
        <source>The hook is created.</source>
        <translation>Der Hook ist angelegt.</translation>
    </message>
    <message>
        <source>The hook is changed.</source>
        <translation>Der Hook ist geändert.</translation>
    </message>
    <message>
        <source>The last part of the hook&apos;s address: letters, digits, - _ and dots.</source>
        <translation>Der letzte Teil der Adresse des Hooks: Buchstaben, Ziffern, - _ und Punkte.</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>For a source that is not listed, choose standard or hmac.</source>
        <translation>Für eine nicht aufgeführte Quelle wählen Sie standard oder hmac.</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
    <message>
        <source>Leave it empty to get a random one.</source>
        <translation>Leer lassen, um ein zufälliges zu bekommen.</translation>
    </message>
    <message>
        <source>Copy it from the webhook settings of the source.</source>
        <translation>Aus den Webhook-Einstellungen der Quelle kopieren.</translation>
    </message>
    <message>
        <source>Public key of the source</source>
        <translation>Öffentlicher Schlüssel der Quelle</translation>
    </message>
    <message>
        <source>Secret</source>
        <translation>Geheimnis</translation>
    </message>
    <message>
        <source>A queue or a topic. If empty, the name of the hook.</source>
        <translation>Eine Warteschlange oder ein Topic. Leer: der Name des Hooks.</translation>
    </message>
    <message>
        <source>Recipient of the events</source>
        <translation>Empfänger der Ereignisse</translation>
    </message>
    <message>
        <source>Header with the signature</source>
        <translation>Header mit der Signatur</translation>
    </message>
    <message>
        <source>Hash</source>
        <translation>Hash</translation>
    </message>
    <message>
        <source>The source signs this address. Needed if a proxy changes the host or the path.</source>
        <translation>Die Quelle signiert diese Adresse. Nötig, wenn ein Proxy Host oder Pfad ändert.</translation>
    </message>
    <message>
        <source>Public address</source>
        <translation>Öffentliche Adresse</translation>
    </message>
    <message>
        <source>A string of your choice. Enter the same string at the source.</source>
        <translation>Ein Text Ihrer Wahl. Geben Sie denselben bei der Quelle ein.</translation>
    </message>
    <message>
        <source>Leave it empty to keep the current value.</source>
        <translation>Leer lassen, um den bisherigen Wert zu behalten.</translation>
    </message>
    <message>
        <source>Verify token</source>
        <translation>Prüftoken</translation>
    </message>
    <message>
        <source>header:NAME or body:PATH. If empty, the source&apos;s own id.</source>
        <translation>header:NAME oder body:PFAD. Leer: die Id der Quelle.</translation>
    </message>
    <message>
        <source>Event id</source>
        <translation>Ereignis-Id</translation>
    </message>
    <message>
        <source>header:NAME or body:PATH. Events with the same key stay in order.</source>
        <translation>header:NAME oder body:PFAD. Gleiche Schlüssel bleiben in Reihenfolge.</translation>
    </message>
    <message>
        <source>Event key</source>
        <translation>Ereignisschlüssel</translation>
    </message>
    <message>
        <source>Refuse the previous secret from now on</source>
        <translation>Das vorige Geheimnis ab jetzt abweisen</translation>
    </message>
    <message>
        <source>Only hooks may send to the recipient</source>
        <translation>Nur Hooks dürfen an den Empfänger senden</translation>
    </message>
</context>
<context>
    <name>HookHeader</name>
    <message>
        <source>Pause the queue of this hook?</source>
        <translation>Die Warteschlange dieses Hooks anhalten?</translation>
    </message>
    <message>
        <source>The hook still accepts and stores events. The workers of the queue get no jobs, from any sender, until you resume it. Endpoints and subscribers still get the events.</source>
        <translation>Der Hook nimmt weiter Ereignisse an und speichert sie. Die Worker der Warteschlange bekommen keine Aufträge, von keinem Absender, bis Sie sie fortsetzen. Endpunkte und Abonnenten bekommen die Ereignisse weiterhin.</translation>
    </message>
    <message>
        <source>Pause the queue</source>
        <translation>Warteschlange anhalten</translation>
    </message>
    <message>
        <source>Remove the hook %1?</source>
        <translation>Hook %1 entfernen?</translation>
    </message>
    <message>
        <source>The hook&apos;s address answers 404 from now on, and its secret is deleted. The events that it has stored are kept.</source>
        <translation>Die Adresse des Hooks antwortet ab jetzt mit 404, und sein Geheimnis wird gelöscht. Die gespeicherten Ereignisse bleiben erhalten.</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>All hooks</source>
        <translation>Alle Hooks</translation>
    </message>
    <message>
        <source>The hook is removed.</source>
        <translation>Der Hook ist entfernt.</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Pause…</source>
        <translation>Anhalten …</translation>
    </message>
    <message>
        <source>Change…</source>
        <translation>Ändern …</translation>
    </message>
    <message>
        <source>Rotate the secret…</source>
        <translation>Geheimnis erneuern …</translation>
    </message>
    <message>
        <source>Remove the hook…</source>
        <translation>Hook entfernen …</translation>
    </message>
</context>
<context>
    <name>HookPast</name>
    <message>
        <source>Requests</source>
        <translation>Anfragen</translation>
    </message>
    <message>
        <source>stored</source>
        <translation>gespeichert</translation>
    </message>
    <message>
        <source>duplicate</source>
        <translation>doppelt</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>abgelehnt</translation>
    </message>
</context>
<context>
    <name>HookTable</name>
    <message>
        <source>Hook</source>
        <translation>Hook</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
    <message>
        <source>Stored</source>
        <translation>Gespeichert</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Abgewiesen</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Wartend</translation>
    </message>
    <message>
        <source>Last event</source>
        <translation>Letztes Ereignis</translation>
    </message>
    <message>
        <source>A hook is an address for a source such as GitHub or Stripe. It checks the signature of each event, and stores the event once (deduplicated).</source>
        <translation>Ein Hook ist eine Adresse für eine Quelle wie GitHub oder Stripe. Er prüft die Signatur jedes Ereignisses und speichert es nur einmal (dedupliziert).</translation>
    </message>
    <message>
        <source>No hook yet</source>
        <translation>Noch kein Hook</translation>
    </message>
    <message>
        <source>Nothing found</source>
        <translation>Nichts gefunden</translation>
    </message>
    <message>
        <source>The counts of %1 are missing: no answer.</source>
        <translation>Die Zahlen von %1 fehlen: keine Antwort.</translation>
    </message>
    <message>
        <source>List of hooks</source>
        <translation>Liste der Hooks</translation>
    </message>
</context>
<context>
    <name>HookView</name>
    <message>
        <source>The source is %1.</source>
        <translation>Die Quelle ist %1.</translation>
    </message>
    <message>
        <source>Its events go to “%1”, which is not a queue. To hold them back, pause the endpoint or the queue that gets them.</source>
        <translation>Seine Ereignisse gehen an „%1“, und das ist keine Warteschlange. Um sie zurückzuhalten, halten Sie den Endpunkt oder die Warteschlange an, die sie bekommt.</translation>
    </message>
    <message>
        <source>Its events go to “%1”.</source>
        <translation>Seine Ereignisse gehen an „%1“.</translation>
    </message>
    <message>
        <source>The previous secret works until %1.</source>
        <translation>Das vorige Geheimnis gilt bis %1.</translation>
    </message>
    <message>
        <source>The counts of %1 are missing: no answer.</source>
        <translation>Die Zahlen von %1 fehlen: keine Antwort.</translation>
    </message>
    <message>
        <source>Events without a value at %1: %2. Check that setting.</source>
        <translation>Ereignisse ohne Wert bei %1: %2. Prüfen Sie diese Einstellung.</translation>
    </message>
    <message>
        <source>The hook&apos;s queue is paused. The hook still accepts events, and they wait in the queue.</source>
        <translation>Die Warteschlange des Hooks ist angehalten. Der Hook nimmt weiter Ereignisse an, und sie warten dort.</translation>
    </message>
    <message>
        <source>Show all hooks</source>
        <translation>Alle Hooks zeigen</translation>
    </message>
    <message>
        <source>The hook “%1” does not exist</source>
        <translation>Den Hook „%1“ gibt es nicht</translation>
    </message>
    <message>
        <source>Every node serves this path. Behind a proxy, give the source the public host.</source>
        <translation>Jeder Knoten bedient diesen Pfad. Hinter einem Proxy nennen Sie der Quelle den öffentlichen Host.</translation>
    </message>
    <message>
        <source>Address of the hook</source>
        <translation>Adresse des Hooks</translation>
    </message>
    <message>
        <source>Copy the address</source>
        <translation>Adresse kopieren</translation>
    </message>
    <message>
        <source>The address is on the clipboard.</source>
        <translation>Die Adresse ist in der Zwischenablage.</translation>
    </message>
    <message>
        <source>Open the queue</source>
        <translation>Warteschlange öffnen</translation>
    </message>
    <message>
        <source>Show the events</source>
        <translation>Ereignisse zeigen</translation>
    </message>
    <message>
        <source>stored</source>
        <translation>gespeichert</translation>
    </message>
    <message>
        <source>duplicates from the source</source>
        <translation>Duplikate der Quelle</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>abgewiesen</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>wartend</translation>
    </message>
    <message>
        <source>last event</source>
        <translation>letztes Ereignis</translation>
    </message>
</context>
<context>
    <name>ImportList</name>
    <message>
        <source>The first messages</source>
        <translation>Die ersten Nachrichten</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>Skipped or not stored</source>
        <translation>Übersprungen oder nicht gespeichert</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>Zeile %1: %2</translation>
    </message>
    <message>
        <source>Line %1</source>
        <translation>Zeile %1</translation>
    </message>
    <message>
        <source>no recipient</source>
        <translation>kein Empfänger</translation>
    </message>
</context>
<context>
    <name>ImportReader</name>
    <message>
        <source>%1 cannot be read: %2.</source>
        <translation>%1 ist nicht lesbar: %2.</translation>
    </message>
    <message>
        <source>Cancelled.</source>
        <translation>Abgebrochen.</translation>
    </message>
    <message>
        <source>There is no message in the file.</source>
        <translation>In der Datei ist keine Nachricht.</translation>
    </message>
    <message>
        <source>The file has more than %1 MB. Split it, or send it as NDJSON with `dsmsg send --ndjson --file`, which accepts any size.</source>
        <translation>Die Datei hat mehr als %1 MB. Teilen Sie sie, oder senden Sie sie als NDJSON mit `dsmsg send --ndjson --file`, das jede Größe nimmt.</translation>
    </message>
    <message>
        <source>This is a workbook or an archive, not text. In a spreadsheet, save the table as “CSV UTF-8”, and import that.</source>
        <translation>Das ist eine Arbeitsmappe oder ein Archiv, kein Text. Speichern Sie die Tabelle in der Tabellenkalkulation als „CSV UTF-8“ und importieren Sie diese Datei.</translation>
    </message>
    <message>
        <source>The text cannot be read: %1. In Excel, save the table as “CSV UTF-8”.</source>
        <translation>Der Text ist nicht lesbar: %1. Speichern Sie die Tabelle in Excel als „CSV UTF-8“.</translation>
    </message>
    <message>
        <source>The file is not JSON: it begins with neither { nor [.</source>
        <translation>Die Datei ist kein JSON: Sie beginnt weder mit { noch mit [.</translation>
    </message>
    <message>
        <source>The file has more than %1 messages. Split it, or send it as NDJSON with `dsmsg send --ndjson --file`.</source>
        <translation>Die Datei hat mehr als %1 Nachrichten. Teilen Sie sie, oder senden Sie sie als NDJSON mit `dsmsg send --ndjson --file`.</translation>
    </message>
    <message>
        <source>line %1 has the same id, and an id is stored once</source>
        <translation>Zeile %1 hat dieselbe Id, und eine Id wird einmal gespeichert</translation>
    </message>
    <message>
        <source>No object has a payload field, so each whole object is the payload of a message.</source>
        <translation>Kein Objekt hat ein Feld payload, daher ist jedes ganze Objekt der Inhalt einer Nachricht.</translation>
    </message>
    <message>
        <source>The file is not a JSON list of objects: it breaks off in line %1, or has something else there.</source>
        <translation>Die Datei ist keine JSON-Liste von Objekten: Sie bricht in Zeile %1 ab oder enthält dort etwas anderes.</translation>
    </message>
</context>
<context>
    <name>ImportTab</name>
    <message>
        <source>Messages (*.ndjson *.jsonl *.json *.csv *.tsv *.txt)</source>
        <translation>Nachrichten (*.ndjson *.jsonl *.json *.csv *.tsv *.txt)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Import messages</source>
        <translation>Nachrichten importieren</translation>
    </message>
    <message>
        <source>Choose a file</source>
        <translation>Datei wählen</translation>
    </message>
    <message>
        <source>%1 cannot be imported</source>
        <translation>%1 lässt sich nicht importieren</translation>
    </message>
    <message>
        <source>Import messages from a file</source>
        <translation>Nachrichten aus einer Datei importieren</translation>
    </message>
    <message>
        <source>Close the file</source>
        <translation>Datei schließen</translation>
    </message>
    <message>
        <source>Reading</source>
        <translation>Lesen</translation>
    </message>
    <message>
        <source>Sending</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>Reading…</source>
        <translation>Wird gelesen …</translation>
    </message>
    <message>
        <source>%1 messages, all well formed.</source>
        <translation>%1 Nachrichten, alle wohlgeformt.</translation>
    </message>
    <message>
        <source>%1 messages; %2 lines are skipped.</source>
        <translation>%1 Nachrichten; %2 Zeilen werden übersprungen.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Send %1</source>
        <translation>%1 senden</translation>
    </message>
    <message>
        <source>Another file</source>
        <translation>Andere Datei</translation>
    </message>
    <message>
        <source>%1 of %2 messages name no recipient, and will be refused. Add the recipient to the file.</source>
        <translation>%1 von %2 Nachrichten nennen keinen Empfänger und werden abgelehnt. Ergänzen Sie den Empfänger in der Datei.</translation>
    </message>
    <message>
        <source>Messages without an id get an id derived from the file. A message whose id the cluster already has is not stored again.</source>
        <translation>Nachrichten ohne Id bekommen eine, die aus der Datei gebildet wird. Eine Nachricht, deren Id der Cluster schon hat, wird nicht noch einmal gespeichert.</translation>
    </message>
    <message>
        <source>Drop a file here: NDJSON or a JSON list, with the fields of POST /send such as payload, recipient, key and headers; CSV with these as columns; or an export of the Messages page. You see its messages before any is sent.</source>
        <translation>Legen Sie eine Datei hier ab: NDJSON oder eine JSON-Liste mit den Feldern von POST /send wie payload, recipient, key und headers; CSV mit diesen Spalten; oder einen Export der Seite Nachrichten. Sie sehen die Nachrichten, bevor eine gesendet wird.</translation>
    </message>
</context>
<context>
    <name>InboxView</name>
    <message>
        <source>The inbox is read up to #%1.</source>
        <translation>Der Posteingang ist bis #%1 gelesen.</translation>
    </message>
    <message>
        <source>All inboxes</source>
        <translation>Alle Posteingänge</translation>
    </message>
    <message>
        <source>Remove the inbox…</source>
        <translation>Posteingang entfernen …</translation>
    </message>
    <message>
        <source>Remove the cursor of this inbox?</source>
        <translation>Den Lesestand dieses Posteingangs entfernen?</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>read up to</source>
        <translation>gelesen bis</translation>
    </message>
    <message>
        <source>last message of the cluster</source>
        <translation>letzte Nachricht des Clusters</translation>
    </message>
    <message>
        <source>Read up to message</source>
        <translation>Gelesen bis Nachricht</translation>
    </message>
    <message>
        <source>Set it…</source>
        <translation>Setzen …</translation>
    </message>
    <message>
        <source>Continue after message %1?</source>
        <translation>Nach Nachricht %1 weitermachen?</translation>
    </message>
    <message>
        <source>The consumer will get none of these messages. They stay in the log.</source>
        <translation>Der Empfänger bekommt keine dieser Nachrichten. Sie bleiben im Log.</translation>
    </message>
    <message>
        <source>Move the cursor</source>
        <translation>Lesestand setzen</translation>
    </message>
    <message>
        <source>Inbox</source>
        <translation>Posteingang</translation>
    </message>
    <message>
        <source>The messages are kept, including the %1 unread. The next consumer starts at the oldest message that the cluster still has.</source>
        <translation>Die Nachrichten bleiben erhalten, auch die %1 ungelesenen. Der nächste Leser beginnt mit der ältesten Nachricht, die der Cluster noch hat.</translation>
    </message>
    <message>
        <source>This inbox does not exist yet: nobody has acknowledged any of its messages.</source>
        <translation>Diesen Posteingang gibt es noch nicht: Niemand hat eine seiner Nachrichten bestätigt.</translation>
    </message>
    <message>
        <source>Show all inboxes</source>
        <translation>Alle Posteingänge zeigen</translation>
    </message>
    <message>
        <source>No message waits under this name, and none was acknowledged. Check the spelling: names are case-sensitive.</source>
        <translation>Unter diesem Namen wartet keine Nachricht, und keine wurde bestätigt. Prüfen Sie die Schreibweise, auch Groß- und Kleinschreibung.</translation>
    </message>
    <message>
        <source>The inbox “%1” does not exist</source>
        <translation>Den Posteingang „%1“ gibt es nicht</translation>
    </message>
    <message>
        <source>unread</source>
        <translation>ungelesen</translation>
    </message>
    <message>
        <source>Read again, or skip</source>
        <translation>Noch einmal lesen oder überspringen</translation>
    </message>
    <message>
        <source>Unread now: %1. Afterwards the consumer gets every later message, including those that it has already had. Stop the consumer first.</source>
        <translation>Jetzt ungelesen: %1. Danach bekommt der Leser jede spätere Nachricht, auch die, die er schon hatte. Halten Sie den Leser vorher an.</translation>
    </message>
    <message>
        <source>Skip all unread…</source>
        <translation>Alle ungelesenen überspringen …</translation>
    </message>
    <message numerus="yes">
        <source>Skip %1 unread message(s)?</source>
        <translation>
            <numerusform>%1 ungelesene Nachricht überspringen?</numerusform>
            <numerusform>%1 ungelesene Nachrichten überspringen?</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>InjectPopover</name>
    <message>
        <source>Everybody</source>
        <translation>Alle</translation>
    </message>
    <message>
        <source>%1 on %2?</source>
        <translation>%1 auf %2?</translation>
    </message>
    <message>
        <source>Inject</source>
        <translation>Einspeisen</translation>
    </message>
    <message>
        <source>Fault</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Peers</source>
        <translation>Peers</translation>
    </message>
    <message>
        <source>Both ways</source>
        <translation>Beide Richtungen</translation>
    </message>
    <message>
        <source>Out</source>
        <translation>Hinaus</translation>
    </message>
    <message>
        <source>In</source>
        <translation>Herein</translation>
    </message>
    <message>
        <source>Direction</source>
        <translation>Richtung</translation>
    </message>
    <message>
        <source>How much</source>
        <translation>Wie viel</translation>
    </message>
    <message>
        <source>Heals after</source>
        <translation>Heilt nach</translation>
    </message>
    <message>
        <source>s</source>
        <translation>s</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
</context>
<context>
    <name>JobActions</name>
    <message>
        <source>Job #%1 is revived.</source>
        <translation>Auftrag #%1 ist wiederbelebt.</translation>
    </message>
    <message>
        <source>Job #%1 is due now.</source>
        <translation>Auftrag #%1 ist jetzt fällig.</translation>
    </message>
    <message>
        <source>Job #%1 is rescheduled.</source>
        <translation>Auftrag #%1 ist verschoben.</translation>
    </message>
    <message>
        <source>The job was no longer dead.</source>
        <translation>Der Auftrag war nicht mehr tot.</translation>
    </message>
    <message>
        <source>Job #%1 is discarded.</source>
        <translation>Auftrag #%1 ist verworfen.</translation>
    </message>
    <message>
        <source>Job #%1 is cancelled.</source>
        <translation>Auftrag #%1 ist storniert.</translation>
    </message>
    <message>
        <source>Discard 1 dead job, #%1?</source>
        <translation>1 toten Auftrag verwerfen, #%1?</translation>
    </message>
    <message>
        <source>Cancel 1 job, #%1?</source>
        <translation>1 Auftrag stornieren, #%1?</translation>
    </message>
    <message>
        <source>No worker will get this job. Its message stays in the log and in the inbox.</source>
        <translation>Kein Worker bekommt diesen Auftrag mehr. Seine Nachricht bleibt im Log und im Posteingang.</translation>
    </message>
    <message>
        <source>Discard for good</source>
        <translation>Endgültig verwerfen</translation>
    </message>
    <message>
        <source>Cancel the job</source>
        <translation>Auftrag stornieren</translation>
    </message>
    <message>
        <source>Revive</source>
        <translation>Wiederbeleben</translation>
    </message>
    <message>
        <source>Run now</source>
        <translation>Jetzt ausführen</translation>
    </message>
    <message>
        <source>Reschedule…</source>
        <translation>Verschieben …</translation>
    </message>
    <message>
        <source>Cancel…</source>
        <translation>Stornieren …</translation>
    </message>
    <message>
        <source>Edit and send again</source>
        <translation>Ändern und neu senden</translation>
    </message>
    <message>
        <source>Opens a copy as a draft. This job stays as it is.</source>
        <translation>Öffnet eine Kopie als Entwurf. Dieser Auftrag bleibt, wie er ist.</translation>
    </message>
    <message>
        <source>Run it in</source>
        <translation>Ausführen in</translation>
    </message>
    <message>
        <source>min</source>
        <translation>min</translation>
    </message>
    <message>
        <source>h</source>
        <translation>h</translation>
    </message>
    <message>
        <source>days</source>
        <translation>Tagen</translation>
    </message>
    <message>
        <source>Time unit</source>
        <translation>Zeiteinheit</translation>
    </message>
    <message>
        <source>Set</source>
        <translation>Setzen</translation>
    </message>
    <message>
        <source>Job #%1 runs again.</source>
        <translation>Auftrag #%1 läuft noch einmal.</translation>
    </message>
    <message>
        <source>Run job #%1 again?</source>
        <translation>Auftrag #%1 noch einmal ausführen?</translation>
    </message>
    <message>
        <source>A worker gets the job again, and its attempt count starts over.</source>
        <translation>Ein Worker bekommt den Auftrag wieder, und die Versuche zählen von vorn.</translation>
    </message>
    <message>
        <source>Run it again</source>
        <translation>Noch einmal ausführen</translation>
    </message>
    <message>
        <source>The worker of job #%1 is told to stop.</source>
        <translation>Der Worker von Auftrag #%1 soll aufhören.</translation>
    </message>
    <message>
        <source>The worker is told to stop. If the attempt succeeds anyway, the job is done.</source>
        <translation>Der Worker wird zum Abbruch aufgefordert. Gelingt der Versuch trotzdem, ist der Auftrag erledigt.</translation>
    </message>
    <message>
        <source>Run again…</source>
        <translation>Noch einmal …</translation>
    </message>
    <message>
        <source>Job #%1 is no longer held.</source>
        <translation>Auftrag #%1 wird nicht mehr zurückgehalten.</translation>
    </message>
    <message>
        <source>No worker will get this job, but Celery is not told: a task that has started keeps running, and any other task stays PENDING. To cancel the task in Celery too, use revoke().</source>
        <translation>Kein Worker bekommt diesen Auftrag mehr, aber Celery erfährt das nicht: Ein begonnener Task läuft weiter, jeder andere bleibt PENDING. Mit revoke() stornieren Sie den Task auch in Celery.</translation>
    </message>
    <message>
        <source>Ignore failed predecessors</source>
        <translation>Trotz Fehlschlägen ausführen</translation>
    </message>
    <message>
        <source>Discard…</source>
        <translation>Verwerfen …</translation>
    </message>
</context>
<context>
    <name>JobAttempt</name>
    <message>
        <source>Done</source>
        <translation>Erledigt</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Gescheitert</translation>
    </message>
    <message>
        <source>Timed out</source>
        <translation>Lief zu lange</translation>
    </message>
    <message>
        <source>Lease expired</source>
        <translation>Frist abgelaufen</translation>
    </message>
    <message>
        <source>Postponed</source>
        <translation>Verschoben</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>Storniert</translation>
    </message>
    <message>
        <source>Leased</source>
        <translation>In Arbeit</translation>
    </message>
    <message>
        <source>Attempt %1</source>
        <translation>Versuch %1</translation>
    </message>
    <message>
        <source>Run %1, attempt %2</source>
        <translation>Lauf %1, Versuch %2</translation>
    </message>
    <message>
        <source>Show more of the reason</source>
        <translation>Mehr vom Grund zeigen</translation>
    </message>
    <message>
        <source>If the reason of an attempt is long, the cluster keeps only its beginning and its end.</source>
        <translation>Ist der Grund eines Versuchs lang, behält der Cluster nur seinen Anfang und sein Ende.</translation>
    </message>
    <message>
        <source>Reason of attempt %1</source>
        <translation>Grund von Versuch %1</translation>
    </message>
</context>
<context>
    <name>JobFacts</name>
    <message>
        <source>About the job</source>
        <translation>Über den Auftrag</translation>
    </message>
    <message>
        <source>Task id</source>
        <translation>Task-ID</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referenz</translation>
    </message>
    <message>
        <source>Id</source>
        <translation>Id</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>Gesendet</translation>
    </message>
    <message>
        <source>Sender</source>
        <translation>Absender</translation>
    </message>
    <message>
        <source>Died</source>
        <translation>Gestorben</translation>
    </message>
    <message>
        <source>Lease ends</source>
        <translation>Frist endet</translation>
    </message>
    <message>
        <source>Next attempt</source>
        <translation>Nächster Versuch</translation>
    </message>
    <message>
        <source>Due</source>
        <translation>Fällig</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>Versuche</translation>
    </message>
    <message>
        <source>Earlier runs of the task</source>
        <translation>Frühere Läufe des Tasks</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Priority</source>
        <translation>Priorität</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Gruppe</translation>
    </message>
    <message>
        <source>Show the message</source>
        <translation>Nachricht zeigen</translation>
    </message>
    <message>
        <source>All runs</source>
        <translation>Alle Läufe</translation>
    </message>
    <message>
        <source>Same reference</source>
        <translation>Gleiche Referenz</translation>
    </message>
    <message>
        <source>Parent task</source>
        <translation>Übergeordneter Task</translation>
    </message>
    <message>
        <source>Related tasks</source>
        <translation>Verwandte Tasks</translation>
    </message>
    <message>
        <source>Searches the messages for this task&apos;s group, or else for the first task of its chain.</source>
        <translation>Sucht in den Nachrichten nach der Gruppe dieses Tasks, sonst nach dem ersten Task seiner Kette.</translation>
    </message>
</context>
<context>
    <name>JobGraph</name>
    <message>
        <source>Predecessors: %1, open: %2, unsuccessful: %3</source>
        <translation>Vorgänger: %1, offen: %2, erfolglos: %3</translation>
    </message>
    <message>
        <source>It waits for</source>
        <translation>Er wartet auf</translation>
    </message>
    <message>
        <source>This job</source>
        <translation>Dieser Auftrag</translation>
    </message>
    <message>
        <source>These wait for it</source>
        <translation>Diese warten auf ihn</translation>
    </message>
    <message>
        <source>the first %1</source>
        <translation>die ersten %1</translation>
    </message>
</context>
<context>
    <name>JobHistory</name>
    <message>
        <source>Only the first attempt and the latest %1 are kept.</source>
        <translation>Nur der erste Versuch und die letzten %1 werden aufbewahrt.</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>Versuche</translation>
    </message>
    <message>
        <source>The worker settled this job at the first attempt and reported nothing, so no details were kept.</source>
        <translation>Der Worker hat diesen Auftrag beim ersten Versuch abgeschlossen und nichts gemeldet, daher gibt es keine Details.</translation>
    </message>
</context>
<context>
    <name>JobHits</name>
    <message>
        <source>Searching; %1 queues are left.</source>
        <translation>Suche läuft; noch %1 Warteschlangen.</translation>
    </message>
    <message>
        <source>References and names were not searched in %1 further queues.</source>
        <translation>In %1 weiteren Warteschlangen wurde nicht nach Referenzen und Namen gesucht.</translation>
    </message>
    <message>
        <source>Jobs and names found: %1</source>
        <translation>Gefundene Aufträge und Namen: %1</translation>
    </message>
    <message>
        <source>Search all queues</source>
        <translation>Alle Warteschlangen durchsuchen</translation>
    </message>
    <message>
        <source>Jobs that were found</source>
        <translation>Gefundene Aufträge</translation>
    </message>
    <message>
        <source>Stored result</source>
        <translation>Gespeichertes Ergebnis</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
</context>
<context>
    <name>JobMessage</name>
    <message>
        <source>Headers</source>
        <translation>Header</translation>
    </message>
    <message>
        <source>Arguments</source>
        <translation>Argumente</translation>
    </message>
    <message>
        <source>Whole payload</source>
        <translation>Ganzer Inhalt</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Übersicht</translation>
    </message>
</context>
<context>
    <name>JobNamesPanel</name>
    <message>
        <source>The first %1 names</source>
        <translation>Die ersten %1 Namen</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Offen</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Erledigt</translation>
    </message>
    <message>
        <source>Retried</source>
        <translation>Wiederholt</translation>
    </message>
    <message>
        <source>Failed in total</source>
        <translation>Insgesamt gescheitert</translation>
    </message>
    <message>
        <source>Dead</source>
        <translation>Tot</translation>
    </message>
    <message>
        <source>Mean wait</source>
        <translation>Ø Wartezeit</translation>
    </message>
    <message>
        <source>Mean run</source>
        <translation>Ø Laufzeit</translation>
    </message>
    <message>
        <source>95 % within</source>
        <translation>95 % in</translation>
    </message>
    <message>
        <source>Job names</source>
        <translation>Auftragsnamen</translation>
    </message>
</context>
<context>
    <name>JobTable</name>
    <message>
        <source>Job</source>
        <translation>Auftrag</translation>
    </message>
    <message>
        <source>Payload</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Worker</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>Versuche</translation>
    </message>
    <message>
        <source>Taken</source>
        <translation>Vergeben</translation>
    </message>
    <message>
        <source>Due</source>
        <translation>Fällig</translation>
    </message>
    <message>
        <source>These nodes run an earlier version, which lists only dead jobs.</source>
        <translation>Auf diesen Knoten läuft eine frühere Version, die nur tote Aufträge auflistet.</translation>
    </message>
    <message>
        <source>The jobs cannot be listed</source>
        <translation>Die Aufträge lassen sich nicht auflisten</translation>
    </message>
    <message>
        <source>No job is in this state</source>
        <translation>Kein Auftrag ist in diesem Zustand</translation>
    </message>
    <message>
        <source>These are the first %1 jobs. Find any other job by its id.</source>
        <translation>Das sind die ersten %1 Aufträge. Jeden anderen finden Sie über seine Id.</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Fortschritt</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message>
        <source>Id</source>
        <translation>Id</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>Gesendet</translation>
    </message>
    <message>
        <source>purged, no success recorded</source>
        <translation>verworfen, kein Erfolg bekannt</translation>
    </message>
    <message>
        <source>This queue is long, so only a part of it was searched. Find a job by its id.</source>
        <translation>Diese Warteschlange ist lang, daher wurde nur ein Teil durchsucht. Suchen Sie einen Auftrag über seine Id.</translation>
    </message>
    <message>
        <source>This list shows the jobs that were sent for later, rescheduled, or postponed by a worker.</source>
        <translation>Hier stehen Aufträge, die für später gesendet, neu geplant oder von einem Worker verschoben wurden.</translation>
    </message>
    <message>
        <source>No such job was found</source>
        <translation>Kein solcher Auftrag gefunden</translation>
    </message>
    <message>
        <source>These are the latest %1 jobs. Find any other job by its id.</source>
        <translation>Das sind die letzten %1 Aufträge. Jeden anderen finden Sie über seine Id.</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Ausgang</translation>
    </message>
    <message>
        <source>Arguments</source>
        <translation>Argumente</translation>
    </message>
    <message>
        <source>Name and arguments</source>
        <translation>Name und Argumente</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>No job with this name is kept</source>
        <translation>Kein Auftrag mit diesem Namen ist gespeichert</translation>
    </message>
</context>
<context>
    <name>JobView</name>
    <message>
        <source>Back (Esc)</source>
        <translation>Zurück (Esc)</translation>
    </message>
    <message>
        <source>Job %1</source>
        <translation>Auftrag %1</translation>
    </message>
    <message>
        <source>Open the queue %1</source>
        <translation>Die Warteschlange %1 öffnen</translation>
    </message>
    <message>
        <source>This queue has no job %1. It was not sent to this queue, or its message has been removed.</source>
        <translation>Diese Warteschlange hat keinen Auftrag %1. Er wurde nicht an sie gesendet, oder seine Nachricht wurde entfernt.</translation>
    </message>
    <message>
        <source>Celery has revoked this task (REVOKED). A worker that gets it discards it.</source>
        <translation>Celery hat diesen Task widerrufen (REVOKED). Ein Worker, der ihn bekommt, verwirft ihn.</translation>
    </message>
    <message>
        <source>The job will be cancelled, unless this attempt succeeds.</source>
        <translation>Der Auftrag wird storniert, wenn dieser Versuch nicht gelingt.</translation>
    </message>
    <message>
        <source>Graph</source>
        <translation>Graph</translation>
    </message>
    <message>
        <source>Why the last attempt failed</source>
        <translation>Woran der letzte Versuch scheiterte</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message>
        <source>no reason was given</source>
        <translation>kein Grund genannt</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Open its message</source>
        <translation>Seine Nachricht öffnen</translation>
    </message>
    <message>
        <source>Copy all of it</source>
        <translation>Alles kopieren</translation>
    </message>
    <message>
        <source>Only the beginning of the result is shown. Copy all of it from its message.</source>
        <translation>Nur der Anfang des Ergebnisses wird gezeigt. Kopieren Sie es ganz aus seiner Nachricht.</translation>
    </message>
    <message>
        <source>Only the beginning of the result is shown.</source>
        <translation>Nur der Anfang des Ergebnisses wird gezeigt.</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Fortschritt</translation>
    </message>
    <message>
        <source>Last progress</source>
        <translation>Letzter Fortschritt</translation>
    </message>
</context>
<context>
    <name>JobWords</name>
    <message>
        <source>Ready</source>
        <translation>Bereit</translation>
    </message>
    <message>
        <source>Leased</source>
        <translation>In Arbeit</translation>
    </message>
    <message>
        <source>Delayed</source>
        <translation>Verzögert</translation>
    </message>
    <message>
        <source>Blocked</source>
        <translation>Blockiert</translation>
    </message>
    <message>
        <source>Dead</source>
        <translation>Tot</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Erledigt</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>Storniert</translation>
    </message>
    <message>
        <source>A ready job goes to the next worker that asks.</source>
        <translation>Einen bereiten Auftrag bekommt der nächste Worker, der fragt.</translation>
    </message>
    <message>
        <source>A job is leased while a worker has it.</source>
        <translation>Ein Auftrag ist in Arbeit, solange ein Worker ihn hat.</translation>
    </message>
    <message>
        <source>A delayed job was sent for later, or waits for its next attempt.</source>
        <translation>Ein verzögerter Auftrag wurde für später gesendet oder wartet auf seinen nächsten Versuch.</translation>
    </message>
    <message>
        <source>A job is dead when all its attempts have failed, or when a worker has declared it dead.</source>
        <translation>Ein Auftrag ist tot, wenn alle Versuche gescheitert sind oder ein Worker ihn für tot erklärt hat.</translation>
    </message>
    <message>
        <source>Retrying</source>
        <translation>Wird wiederholt</translation>
    </message>
    <message>
        <source>Purged</source>
        <translation>Verworfen</translation>
    </message>
    <message>
        <source>After a failed attempt, a job waits for its next attempt.</source>
        <translation>Nach einem gescheiterten Versuch wartet ein Auftrag auf den nächsten.</translation>
    </message>
    <message>
        <source>A done job is listed as long as its message is kept.</source>
        <translation>Ein erledigter Auftrag steht hier, solange seine Nachricht aufbewahrt wird.</translation>
    </message>
    <message>
        <source>The job was purged: discarded without running again. A job that was done under release 1.0 looks the same, because that release recorded no attempts.</source>
        <translation>Der Auftrag wurde verworfen, ohne noch einmal zu laufen. Ein unter Version 1.0 erledigter Auftrag sieht genauso aus, weil diese Version keine Versuche aufzeichnete.</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Gescheitert</translation>
    </message>
    <message>
        <source>A failed job is not retried by the queue, because its worker has its own retry rules. You can run it again for a week.</source>
        <translation>Einen gescheiterten Auftrag wiederholt die Warteschlange nicht, weil sein Worker eigene Regeln dafür hat. Sie können ihn eine Woche lang erneut ausführen.</translation>
    </message>
    <message>
        <source>A job is cancelled by a person, by its worker, by a newer job with the same unique name, or when its time to live ends.</source>
        <translation>Ein Auftrag wird von Hand storniert, von seinem Worker, durch einen neueren mit demselben eindeutigen Namen oder wenn seine Lebensdauer endet.</translation>
    </message>
    <message>
        <source>A blocked job waits for an earlier job with the same key, or for its predecessors.</source>
        <translation>Ein blockierter Auftrag wartet auf einen früheren mit demselben Schlüssel oder auf seine Vorgänger.</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Öffnen</translation>
    </message>
    <message>
        <source>Removed</source>
        <translation>Entfernt</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Alle</translation>
    </message>
    <message>
        <source>The group is paused.</source>
        <translation>Die Gruppe ist angehalten.</translation>
    </message>
    <message>
        <source>A worker has postponed the group.</source>
        <translation>Ein Worker hat die Gruppe zurückgestellt.</translation>
    </message>
    <message>
        <source>The group has reached its concurrency limit.</source>
        <translation>Die Gruppe hat ihr Limit gleichzeitiger Aufträge erreicht.</translation>
    </message>
    <message>
        <source>The group has reached its rate limit.</source>
        <translation>Die Gruppe hat ihr Ratenlimit erreicht.</translation>
    </message>
</context>
<context>
    <name>JsonCheck</name>
    <message>
        <source>a comma or a closing } is missing</source>
        <translation>ein Komma oder eine schließende } fehlt</translation>
    </message>
    <message>
        <source>a colon is missing after the name</source>
        <translation>nach dem Namen fehlt ein Doppelpunkt</translation>
    </message>
    <message>
        <source>a comma or a closing bracket is missing</source>
        <translation>ein Komma oder eine schließende Klammer fehlt</translation>
    </message>
    <message>
        <source>this is not a number</source>
        <translation>das ist keine Zahl</translation>
    </message>
    <message>
        <source>an unknown escape; a backslash itself is written \\</source>
        <translation>ein unbekanntes Escape; ein Backslash selbst wird \\ geschrieben</translation>
    </message>
    <message>
        <source>the closing quote is missing</source>
        <translation>das schließende Anführungszeichen fehlt</translation>
    </message>
    <message>
        <source>nested too deeply</source>
        <translation>zu tief verschachtelt</translation>
    </message>
    <message>
        <source>there is nothing here yet</source>
        <translation>hier steht noch nichts</translation>
    </message>
    <message>
        <source>this is not a JSON value: text must be in quotes, except true, false and null</source>
        <translation>das ist kein JSON-Wert: Text muss in Anführungszeichen stehen, außer true, false und null</translation>
    </message>
    <message>
        <source>an incomplete character</source>
        <translation>ein unvollständiges Zeichen</translation>
    </message>
    <message>
        <source>a payload is one JSON value; remove what comes after it</source>
        <translation>ein Inhalt ist ein einziger JSON-Wert; entfernen Sie, was danach kommt</translation>
    </message>
</context>
<context>
    <name>JsonDraft</name>
    <message>
        <source>clock must have an offset within 99 years and an error of 0 to 3600 seconds</source>
        <translation>clock braucht einen offset von höchstens 99 Jahren und einen error von 0 bis 3600 Sekunden</translation>
    </message>
</context>
<context>
    <name>KeptPanel</name>
    <message>
        <source>Kept</source>
        <translation>Aufbewahrt</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Counts ids, names, headers and payloads. The files on disk are larger.</source>
        <translation>Gezählt sind Ids, Namen, Header und Inhalte. Die Dateien auf der Platte sind größer.</translation>
    </message>
    <message>
        <source>Seqs</source>
        <translation>Nummern</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>Removed</source>
        <translation>Entfernt</translation>
    </message>
    <message>
        <source>Messages that the node has removed since its start</source>
        <translation>Nachrichten, die der Knoten seit seinem Start entfernt hat</translation>
    </message>
</context>
<context>
    <name>KeyList</name>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>KeyTable</name>
    <message>
        <source>Everywhere</source>
        <translation>Überall</translation>
    </message>
    <message>
        <source>Search pages and commands</source>
        <translation>Seiten und Befehle suchen</translation>
    </message>
    <message>
        <source>Refresh from every node</source>
        <translation>Von allen Knoten aktualisieren</translation>
    </message>
    <message>
        <source>Auto-refresh on and off</source>
        <translation>Aktualisieren ein und aus</translation>
    </message>
    <message>
        <source>Connect to a cluster</source>
        <translation>Mit einem Cluster verbinden</translation>
    </message>
    <message>
        <source>Light, dark or high contrast</source>
        <translation>Hell, dunkel oder hoher Kontrast</translation>
    </message>
    <message>
        <source>Back to the previous page</source>
        <translation>Zurück zur vorigen Seite</translation>
    </message>
    <message>
        <source>Close the drawer or a dialog</source>
        <translation>Seitenblatt oder Dialog schließen</translation>
    </message>
    <message>
        <source>List all keys</source>
        <translation>Alle Tasten zeigen</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>Beenden</translation>
    </message>
    <message>
        <source>In lists and tables</source>
        <translation>In Listen und Tabellen</translation>
    </message>
    <message>
        <source>One row</source>
        <translation>Eine Zeile</translation>
    </message>
    <message>
        <source>One screen</source>
        <translation>Eine Bildschirmseite</translation>
    </message>
    <message>
        <source>First and last</source>
        <translation>Erste und letzte</translation>
    </message>
    <message>
        <source>Show it in the drawer</source>
        <translation>Im Seitenblatt zeigen</translation>
    </message>
    <message>
        <source>Search in messages</source>
        <translation>In Nachrichten suchen</translation>
    </message>
    <message>
        <source>Pause and resume</source>
        <translation>Anhalten und fortsetzen</translation>
    </message>
    <message>
        <source>In charts and the replay</source>
        <translation>In Diagrammen und der Wiederholung</translation>
    </message>
    <message>
        <source>Move the cursor, step</source>
        <translation>Fadenkreuz bewegen, Schritt</translation>
    </message>
    <message>
        <source>Zoom in and out (or use the wheel)</source>
        <translation>Vergrößern, verkleinern (oder mit dem Rad)</translation>
    </message>
    <message>
        <source>With the wheel: pan</source>
        <translation>Mit dem Rad: verschieben</translation>
    </message>
    <message>
        <source>Back to now (or double-click)</source>
        <translation>Zurück zum Jetzt (oder Doppelklick)</translation>
    </message>
    <message>
        <source>Play and pause</source>
        <translation>Abspielen und anhalten</translation>
    </message>
    <message>
        <source>Publish</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>Senden</translation>
    </message>
</context>
<context>
    <name>KeyboardHelp</name>
    <message>
        <source>Keys</source>
        <translation>Tasten</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>Schließen (Esc)</translation>
    </message>
    <message>
        <source>Pages</source>
        <translation>Seiten</translation>
    </message>
</context>
<context>
    <name>KeysPanel</name>
    <message>
        <source>F1 lists all of them</source>
        <translation>F1 zeigt alle</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>Tasten</translation>
    </message>
</context>
<context>
    <name>LabDesk</name>
    <message>
        <source>Up to %1 messages are sent to this cluster and stay there. %2</source>
        <translation>Bis zu %1 Nachrichten gehen an diesen Cluster und bleiben dort. %2</translation>
    </message>
    <message>
        <source>Break the cluster with “%1”?</source>
        <translation>Den Cluster mit „%1“ stören?</translation>
    </message>
    <message>
        <source>Break it</source>
        <translation>Stören</translation>
    </message>
    <message>
        <source>Inject “%1”?</source>
        <translation>„%1“ einspeisen?</translation>
    </message>
    <message>
        <source>Inject</source>
        <translation>Einspeisen</translation>
    </message>
</context>
<context>
    <name>LabVerdict</name>
    <message>
        <source>%1 lost</source>
        <translation>%1 verloren</translation>
    </message>
    <message>
        <source>%1 stored twice</source>
        <translation>%1 doppelt gespeichert</translation>
    </message>
    <message>
        <source>%1 out of order</source>
        <translation>%1 in anderer Reihenfolge</translation>
    </message>
    <message>
        <source>%1 missing numbers</source>
        <translation>%1 fehlende Nummern</translation>
    </message>
    <message>
        <source>a node could not be read</source>
        <translation>ein Knoten war nicht lesbar</translation>
    </message>
    <message>
        <source>the nodes do not agree</source>
        <translation>die Knoten stimmen nicht überein</translation>
    </message>
    <message>
        <source>Not clean. Of %1 acknowledged messages: %2.</source>
        <translation>Nicht sauber. Von %1 bestätigten Nachrichten: %2.</translation>
    </message>
    <message>
        <source>Clean. %1 messages acknowledged, none lost, none duplicated, in the same order on every node.</source>
        <translation>Sauber. %1 Nachrichten bestätigt, keine verloren, keine doppelt, auf jedem Knoten in derselben Reihenfolge.</translation>
    </message>
    <message>
        <source>%1 of %2 kept</source>
        <translation>%1 von %2 behalten</translation>
    </message>
    <message>
        <source>Each acknowledged message was read back from %1, under the number it was acknowledged with.</source>
        <translation>Jede bestätigte Nachricht wurde von %1 zurückgelesen, unter der Nummer, mit der sie bestätigt wurde.</translation>
    </message>
    <message>
        <source>All %1 nodes are equal</source>
        <translation>Alle %1 Knoten sind gleich</translation>
    </message>
    <message>
        <source>%1 with an unknown outcome</source>
        <translation>%1 mit unbekanntem Ausgang</translation>
    </message>
    <message>
        <source>%1 rejected</source>
        <translation>%1 abgelehnt</translation>
    </message>
    <message>
        <source>The senders were told that these messages are not stored. Last error: %1</source>
        <translation>Den Absendern wurde gemeldet, dass diese Nachrichten nicht gespeichert sind. Letzter Fehler: %1</translation>
    </message>
    <message>
        <source>Senders waited %1 at most</source>
        <translation>Absender warteten höchstens %1</translation>
    </message>
    <message>
        <source>The longest time between two acknowledgements.</source>
        <translation>Die längste Zeit zwischen zwei Bestätigungen.</translation>
    </message>
    <message>
        <source>%1. A process kill, not a power loss.</source>
        <translation>%1. Ein Prozessabbruch, kein Stromausfall.</translation>
    </message>
    <message>
        <source>%1 leads term %2</source>
        <translation>%1 führt Term %2</translation>
    </message>
    <message>
        <source>%1, %2 after the fault.</source>
        <translation>%1, %2 nach dem Fehler.</translation>
    </message>
    <message>
        <source>%1 caught up in %2</source>
        <translation>%1 hat in %2 aufgeholt</translation>
    </message>
    <message>
        <source>It was %1 entries behind.</source>
        <translation>Er lag %1 Einträge zurück.</translation>
    </message>
    <message>
        <source>%1 had not caught up</source>
        <translation>%1 hatte nicht aufgeholt</translation>
    </message>
    <message>
        <source>No message was acknowledged, so there was nothing to check.</source>
        <translation>Keine Nachricht wurde bestätigt, also gab es nichts zu prüfen.</translation>
    </message>
    <message>
        <source>%1 of %2 messages are lost, which async mode allows. They were acknowledged before a majority had them.</source>
        <translation>%1 von %2 Nachrichten sind verloren, was der Modus async zulässt. Sie wurden bestätigt, bevor eine Mehrheit sie hatte.</translation>
    </message>
    <message>
        <source>These messages were not acknowledged. Each may be stored, but only once. Last error: %1</source>
        <translation>Diese Nachrichten wurden nicht bestätigt. Jede kann gespeichert sein, aber nur einmal. Letzter Fehler: %1</translation>
    </message>
    <message>
        <source>%1 jobs went wrong</source>
        <translation>%1 Aufträge gingen schief</translation>
    </message>
    <message>
        <source>%1 jobs were left in the queue</source>
        <translation>%1 Aufträge blieben in der Warteschlange</translation>
    </message>
    <message>
        <source>%1 jobs disappeared although no worker had done them</source>
        <translation>%1 Aufträge verschwanden, obwohl kein Worker sie erledigt hatte</translation>
    </message>
    <message>
        <source>%1 jobs were handed out again after they were settled</source>
        <translation>%1 Aufträge wurden noch einmal vergeben, nachdem sie abgeschlossen waren</translation>
    </message>
    <message>
        <source>%1 jobs were handed out before an earlier one with their key was done</source>
        <translation>%1 Aufträge wurden vergeben, bevor ein früherer mit ihrem Schlüssel erledigt war</translation>
    </message>
    <message>
        <source>%1 jobs settled, each once and in the order of its key</source>
        <translation>%1 Aufträge abgeschlossen, jeder einmal und in der Reihenfolge seines Schlüssels</translation>
    </message>
    <message>
        <source>By %1 workers. %2 of them stopped while they held jobs, and %3 jobs were handed out again.</source>
        <translation>Von %1 Workern. %2 davon hörten mitten in der Arbeit auf, und %3 Aufträge wurden neu vergeben.</translation>
    </message>
    <message>
        <source>Hash of their messages: %1</source>
        <translation>Hash ihrer Nachrichten: %1</translation>
    </message>
    <message>
        <source>Hash of their messages: %1; of their state: %2</source>
        <translation>Hash ihrer Nachrichten: %1; ihres Zustands: %2</translation>
    </message>
</context>
<context>
    <name>LaneLegend</name>
    <message>
        <source>applied</source>
        <translation>angewandt</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>festgeschrieben</translation>
    </message>
    <message>
        <source>A majority has the entry, so it can no longer be lost.</source>
        <translation>Eine Mehrheit hat den Eintrag, daher kann er nicht mehr verloren gehen.</translation>
    </message>
    <message>
        <source>durable</source>
        <translation>dauerhaft</translation>
    </message>
    <message>
        <source>On this node&apos;s disk, not yet known to be on a majority.</source>
        <translation>Auf der Platte dieses Knotens, noch nicht sicher auf einer Mehrheit.</translation>
    </message>
    <message>
        <source>written</source>
        <translation>geschrieben</translation>
    </message>
    <message>
        <source>In the log, but its fsync has not finished.</source>
        <translation>Im Log, aber das fsync ist noch nicht fertig.</translation>
    </message>
    <message>
        <source>match</source>
        <translation>match</translation>
    </message>
    <message>
        <source>next</source>
        <translation>next</translation>
    </message>
    <message>
        <source>The entry that the leader sends to this node next.</source>
        <translation>Der Eintrag, den der Leader diesem Knoten als Nächstes schickt.</translation>
    </message>
    <message>
        <source>commit index</source>
        <translation>Commit-Index</translation>
    </message>
    <message>
        <source>Applied on this node: the message is in its database.</source>
        <translation>Auf diesem Knoten angewandt: Die Nachricht ist in seiner Datenbank.</translation>
    </message>
    <message>
        <source>The last entry that this node is known to share with the leader.</source>
        <translation>Der letzte Eintrag, den dieser Knoten nachweislich mit dem Leader gemeinsam hat.</translation>
    </message>
    <message>
        <source>All entries before this line are committed, according to the leader.</source>
        <translation>Alle Einträge vor dieser Linie sind laut dem Leader festgeschrieben.</translation>
    </message>
</context>
<context>
    <name>LifeLineView</name>
    <message>
        <source>Path of the message: %1</source>
        <translation>Weg der Nachricht: %1</translation>
    </message>
    <message>
        <source> (leader)</source>
        <translation> (Leader)</translation>
    </message>
    <message>
        <source>waits</source>
        <translation>wartet</translation>
    </message>
</context>
<context>
    <name>LinksPanel</name>
    <message>
        <source>Cut %1 off from %2?</source>
        <translation>%1 von %2 abschneiden?</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>Abschneiden</translation>
    </message>
    <message>
        <source>Links</source>
        <translation>Leitungen</translation>
    </message>
    <message>
        <source>for 5 s</source>
        <translation>für 5 s</translation>
    </message>
    <message>
        <source>for 10 s</source>
        <translation>für 10 s</translation>
    </message>
    <message>
        <source>for 30 s</source>
        <translation>für 30 s</translation>
    </message>
    <message>
        <source>for 2 min</source>
        <translation>für 2 min</translation>
    </message>
    <message>
        <source>How long a cut lasts</source>
        <translation>Wie lange ein Schnitt dauert</translation>
    </message>
    <message>
        <source>Directions cut: %1. Click a cell to heal it.</source>
        <translation>Getrennte Richtungen: %1. Ein Klick auf eine Zelle heilt sie.</translation>
    </message>
    <message>
        <source>The row&apos;s node sends to the column&apos;s node. Click a cell to cut that direction.</source>
        <translation>Der Knoten der Zeile sendet an den der Spalte. Ein Klick trennt die Richtung.</translation>
    </message>
    <message>
        <source>The row&apos;s node sends to the column&apos;s node.</source>
        <translation>Der Knoten der Zeile sendet an den Knoten der Spalte.</translation>
    </message>
</context>
<context>
    <name>LoadFigures</name>
    <message>
        <source>acknowledged per second</source>
        <translation>bestätigt je Sekunde</translation>
    </message>
    <message>
        <source>p50</source>
        <translation>p50</translation>
    </message>
    <message>
        <source>p95</source>
        <translation>p95</translation>
    </message>
    <message>
        <source>p99</source>
        <translation>p99</translation>
    </message>
    <message>
        <source>Acknowledged</source>
        <translation>Bestätigt</translation>
    </message>
    <message>
        <source>/s</source>
        <translation>/s</translation>
    </message>
    <message>
        <source>Nothing acknowledged yet.</source>
        <translation>Noch nichts bestätigt.</translation>
    </message>
    <message>
        <source>Acknowledged per second</source>
        <translation>Bestätigt je Sekunde</translation>
    </message>
    <message>
        <source>Acknowledgement latency</source>
        <translation>Zeit bis zur Bestätigung</translation>
    </message>
    <message>
        <source>The values above are for the last second. The whole run: %1/s, p50 %2, p95 %3, p99 %4.</source>
        <translation>Die Werte oben gelten für die letzte Sekunde. Der ganze Lauf: %1/s, p50 %2, p95 %3, p99 %4.</translation>
    </message>
</context>
<context>
    <name>LoadSettings</name>
    <message>
        <source>Pace</source>
        <translation>Tempo</translation>
    </message>
    <message>
        <source>At a rate</source>
        <translation>Mit einer Rate</translation>
    </message>
    <message>
        <source>As fast as possible</source>
        <translation>So schnell wie möglich</translation>
    </message>
    <message>
        <source>For</source>
        <translation>Für</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>Sekunden</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Generated</source>
        <translation>Erzeugt</translation>
    </message>
    <message>
        <source>The one on the left</source>
        <translation>Die linke</translation>
    </message>
    <message>
        <source>Payload</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>bytes</source>
        <translation>Bytes</translation>
    </message>
    <message>
        <source>Senders</source>
        <translation>Absender</translation>
    </message>
    <message>
        <source>Recipients</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>Acknowledged by</source>
        <translation>Bestätigt von</translation>
    </message>
    <message>
        <source>the cluster&apos;s default</source>
        <translation>der Vorgabe des Clusters</translation>
    </message>
    <message>
        <source>the leader&apos;s disk</source>
        <translation>der Platte des Leaders</translation>
    </message>
    <message>
        <source>a majority&apos;s disks</source>
        <translation>den Platten einer Mehrheit</translation>
    </message>
    <message>
        <source>all disks</source>
        <translation>allen Platten</translation>
    </message>
    <message>
        <source>Rate</source>
        <translation>Rate</translation>
    </message>
    <message>
        <source>/s</source>
        <translation>/s</translation>
    </message>
    <message>
        <source>In flight</source>
        <translation>Gleichzeitig</translation>
    </message>
</context>
<context>
    <name>LoadStrip</name>
    <message>
        <source>Acknowledged per second: nothing yet</source>
        <translation>Bestätigt je Sekunde: noch nichts</translation>
    </message>
    <message>
        <source>Acknowledged per second: %1 on average over %2 s</source>
        <translation>Bestätigt je Sekunde: %1 im Mittel über %2 s</translation>
    </message>
    <message>
        <source>acknowledged per second</source>
        <translation>bestätigt je Sekunde</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>Press “Break it” to see how the faults affect the senders.</source>
        <translation>Drücken Sie „Stören“, um die Wirkung der Fehler auf die Absender zu sehen.</translation>
    </message>
    <message>
        <source>target: %1</source>
        <translation>Ziel: %1</translation>
    </message>
</context>
<context>
    <name>LoadTab</name>
    <message>
        <source>Start</source>
        <translation>Starten</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>Noch einmal starten</translation>
    </message>
    <message>
        <source>Stopping</source>
        <translation>Hält an</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>Load</source>
        <translation>Last</translation>
    </message>
    <message>
        <source>These are real messages: the cluster stores them.</source>
        <translation>Das sind echte Nachrichten: Der Cluster speichert sie.</translation>
    </message>
    <message>
        <source>Throughput and latency of the acknowledged messages appear here. Try running the load while you break something on the Faults page.</source>
        <translation>Hier erscheinen Durchsatz und Latenz der bestätigten Nachrichten. Lassen Sie die Last laufen, während Sie auf der Seite Fehler etwas stören.</translation>
    </message>
    <message>
        <source>No load yet</source>
        <translation>Noch keine Last</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>Start load on an unhealthy cluster?</source>
        <translation>Last auf einem gestörten Cluster starten?</translation>
    </message>
    <message>
        <source>Last failure: %1</source>
        <translation>Letzter Fehler: %1</translation>
    </message>
</context>
<context>
    <name>LogLanes</name>
    <message>
        <source>Log of each node</source>
        <translation>Log jedes Knotens</translation>
    </message>
    <message>
        <source>silent</source>
        <translation>stumm</translation>
    </message>
    <message>
        <source>leads</source>
        <translation>führt</translation>
    </message>
    <message>
        <source>up to date</source>
        <translation>aktuell</translation>
    </message>
    <message>
        <source>−%1</source>
        <translation>−%1</translation>
    </message>
</context>
<context>
    <name>LookPanel</name>
    <message>
        <source>Like the desktop</source>
        <translation>Wie der Desktop</translation>
    </message>
    <message>
        <source>Colours</source>
        <translation>Farben</translation>
    </message>
    <message>
        <source>Follows the desktop.</source>
        <translation>Folgt dem Desktop.</translation>
    </message>
    <message>
        <source>System</source>
        <translation>System</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>Hell</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>Dunkel</translation>
    </message>
    <message>
        <source>Contrast</source>
        <translation>Kontrast</translation>
    </message>
    <message>
        <source>Text size</source>
        <translation>Schriftgröße</translation>
    </message>
    <message>
        <source>Motion</source>
        <translation>Bewegung</translation>
    </message>
    <message>
        <source>Less: nothing slides or fades.</source>
        <translation>Weniger: Nichts gleitet oder blendet über.</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Alle</translation>
    </message>
    <message>
        <source>Less</source>
        <translation>Weniger</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>Sprache</translation>
    </message>
    <message>
        <source>Appearance</source>
        <translation>Aussehen</translation>
    </message>
    <message>
        <source>Animations</source>
        <translation>Animationen</translation>
    </message>
</context>
<context>
    <name>Main</name>
    <message>
        <source>%1 – dsmsg</source>
        <translation>%1 – dsmsg</translation>
    </message>
    <message>
        <source>dsmsg</source>
        <translation>dsmsg</translation>
    </message>
    <message>
        <source>The cluster was restored or replaced. All pages show its current data.</source>
        <translation>Der Cluster wurde wiederhergestellt oder ersetzt. Alle Seiten zeigen seinen jetzigen Stand.</translation>
    </message>
</context>
<context>
    <name>MatchList</name>
    <message>
        <source>Matches: %1 of %2 messages</source>
        <translation>Treffer: %1 von %2 Nachrichten</translation>
    </message>
    <message>
        <source>The search failed: %1</source>
        <translation>Die Suche ist fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>%1 so far</source>
        <translation>%1 bisher</translation>
    </message>
    <message>
        <source>Searching the log</source>
        <translation>Das Log wird durchsucht</translation>
    </message>
    <message>
        <source>Find as an id</source>
        <translation>Als Id suchen</translation>
    </message>
    <message>
        <source>Looks up the message with exactly this id, without scanning the log</source>
        <translation>Schlägt die Nachricht mit genau dieser Id nach, ohne das Log zu durchsuchen</translation>
    </message>
    <message>
        <source>Show in the log</source>
        <translation>Im Log zeigen</translation>
    </message>
    <message>
        <source>Stop searching</source>
        <translation>Suche anhalten</translation>
    </message>
    <message>
        <source>Search again</source>
        <translation>Erneut suchen</translation>
    </message>
    <message>
        <source>Search older ones</source>
        <translation>In älteren suchen</translation>
    </message>
    <message>
        <source>Matches</source>
        <translation>Treffer</translation>
    </message>
    <message>
        <source>The search reads ids, names, keys, groups, headers and payloads of the messages that match the filter.</source>
        <translation>Die Suche liest Ids, Namen, Schlüssel, Gruppen, Header und Inhalte der Nachrichten, die zum Filter passen.</translation>
    </message>
    <message>
        <source>No message contains this text</source>
        <translation>Keine Nachricht enthält diesen Text</translation>
    </message>
    <message>
        <source>The first %1 messages with this id</source>
        <translation>Die ersten %1 Nachrichten mit dieser Id</translation>
    </message>
    <message numerus="yes">
        <source>%1 message(s) with this id</source>
        <translation>
            <numerusform>%1 Nachricht mit dieser Id</numerusform>
            <numerusform>%1 Nachrichten mit dieser Id</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>MessageAsJob</name>
    <message>
        <source>in %1</source>
        <translation>in %1</translation>
    </message>
    <message>
        <source>Show the job in %1</source>
        <translation>Auftrag in %1 zeigen</translation>
    </message>
    <message>
        <source>Show the job</source>
        <translation>Auftrag zeigen</translation>
    </message>
    <message>
        <source>Other queues have this message, too.</source>
        <translation>Auch andere Warteschlangen haben diese Nachricht.</translation>
    </message>
</context>
<context>
    <name>MessageDrawer</name>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Late</source>
        <translation>Spät</translation>
    </message>
    <message>
        <source>Future</source>
        <translation>Zukunft</translation>
    </message>
    <message>
        <source>to</source>
        <translation>an</translation>
    </message>
    <message>
        <source>Complete. Times since the leader received it.</source>
        <translation>Vollständig. Zeiten seit dem Empfang beim Leader.</translation>
    </message>
    <message>
        <source>Not complete: %1.</source>
        <translation>Nicht vollständig: %1.</translation>
    </message>
    <message>
        <source>Stored on</source>
        <translation>Gespeichert auf</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Sender&apos;s clock</source>
        <translation>Uhr des Absenders</translation>
    </message>
    <message>
        <source>Corrected</source>
        <translation>Korrigiert</translation>
    </message>
    <message>
        <source>Shift</source>
        <translation>Verschiebung</translation>
    </message>
    <message>
        <source>Accurate to</source>
        <translation>Genau auf</translation>
    </message>
    <message>
        <source>Half the width of the interval in which the true time lies</source>
        <translation>Halbe Breite des Bereichs, in dem die wahre Zeit liegt</translation>
    </message>
    <message>
        <source>Sender&apos;s offset</source>
        <translation>Versatz des Absenders</translation>
    </message>
    <message>
        <source>stated by the sender</source>
        <translation>vom Absender angegeben</translation>
    </message>
    <message>
        <source>not stated</source>
        <translation>nicht angegeben</translation>
    </message>
    <message>
        <source>Method</source>
        <translation>Verfahren</translation>
    </message>
    <message>
        <source>Received by the leader</source>
        <translation>Vom Leader empfangen</translation>
    </message>
    <message>
        <source>Send time</source>
        <translation>Sendezeit</translation>
    </message>
    <message>
        <source>Record</source>
        <translation>Datensatz</translation>
    </message>
    <message>
        <source>Id</source>
        <translation>Id</translation>
    </message>
    <message>
        <source>Delivery seq</source>
        <translation>Auslieferungsnummer</translation>
    </message>
    <message>
        <source>Log entry</source>
        <translation>Log-Eintrag</translation>
    </message>
    <message>
        <source>index %1, term %2</source>
        <translation>Index %1, Term %2</translation>
    </message>
    <message>
        <source>Expires after</source>
        <translation>Läuft ab nach</translation>
    </message>
    <message>
        <source>Publish again</source>
        <translation>Noch einmal senden</translation>
    </message>
    <message>
        <source>Acknowledged before majority: a node is async. Messages that it acknowledged can be lost if it fails.</source>
        <translation>Vor der Mehrheit bestätigt: Ein Knoten ist async. Nachrichten, die er bestätigt hat, können verloren gehen, wenn er ausfällt.</translation>
    </message>
    <message>
        <source>Opens the same message as a draft, with a new id</source>
        <translation>Öffnet dieselbe Nachricht als Entwurf, mit neuer Id</translation>
    </message>
    <message>
        <source>reported by %1</source>
        <translation>laut %1</translation>
    </message>
    <message>
        <source>no time to live</source>
        <translation>keine Lebensdauer</translation>
    </message>
    <message>
        <source>Stored</source>
        <translation>Gespeichert</translation>
    </message>
    <message>
        <source>Stored, not yet ordered</source>
        <translation>Gespeichert, nicht eingeordnet</translation>
    </message>
    <message>
        <source>Path into the log</source>
        <translation>Weg ins Log</translation>
    </message>
    <message>
        <source>The message&apos;s place in send-time order. It does not mean that a consumer has read the message.</source>
        <translation>Der Platz der Nachricht in der Reihenfolge nach Sendezeit. Er bedeutet nicht, dass jemand sie gelesen hat.</translation>
    </message>
</context>
<context>
    <name>MessageEditor</name>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>acknowledged before majority</source>
        <translation>vor der Mehrheit bestätigt</translation>
    </message>
    <message>
        <source>Clear the form</source>
        <translation>Formular leeren</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>To</source>
        <translation>An</translation>
    </message>
    <message>
        <source>Payload</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Indent the JSON</source>
        <translation>JSON einrücken</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>JSON</source>
        <translation>JSON</translation>
    </message>
    <message>
        <source>Kind of payload</source>
        <translation>Art des Inhalts</translation>
    </message>
    <message>
        <source>Hello, number {{n}}</source>
        <translation>Hallo, Nummer {{n}}</translation>
    </message>
    <message>
        <source>Next: %1</source>
        <translation>Als Nächstes: %1</translation>
    </message>
    <message>
        <source>Valid JSON</source>
        <translation>Gültiges JSON</translation>
    </message>
    <message>
        <source>Sent as a JSON string</source>
        <translation>Wird als JSON-String gesendet</translation>
    </message>
    <message>
        <source>Go there</source>
        <translation>Dorthin</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>Ctrl+Enter</source>
        <translation>Strg+Enter</translation>
    </message>
    <message>
        <source>Send it empty</source>
        <translation>Leer senden</translation>
    </message>
    <message>
        <source>The message is empty. Send it anyway?</source>
        <translation>Die Nachricht ist leer. Trotzdem senden?</translation>
    </message>
    <message>
        <source>Sent as it is, with variables off</source>
        <translation>Wird unverändert gesendet, ohne Variablen</translation>
    </message>
    <message>
        <source>Sent as %1</source>
        <translation>Wird als %1 gesendet</translation>
    </message>
    <message>
        <source>Recipient</source>
        <translation>Empfänger</translation>
    </message>
</context>
<context>
    <name>MessageFields</name>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Gruppe</translation>
    </message>
    <message>
        <source>Priority</source>
        <translation>Priorität</translation>
    </message>
    <message>
        <source>Due</source>
        <translation>Fällig</translation>
    </message>
    <message>
        <source>Content type</source>
        <translation>Inhaltstyp</translation>
    </message>
    <message>
        <source>Id space</source>
        <translation>Id-Raum</translation>
    </message>
    <message>
        <source>The beginning is shown.</source>
        <translation>Der Anfang wird gezeigt.</translation>
    </message>
    <message>
        <source>Headers</source>
        <translation>Header</translation>
    </message>
</context>
<context>
    <name>MessageFilters</name>
    <message>
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>To</source>
        <translation>An</translation>
    </message>
    <message>
        <source>Id</source>
        <translation>Id</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>Zurücksetzen</translation>
    </message>
    <message>
        <source>Search all messages   /</source>
        <translation>Alle durchsuchen   /</translation>
    </message>
</context>
<context>
    <name>MessageHeader</name>
    <message>
        <source>Seq</source>
        <translation>Nr.</translation>
    </message>
    <message>
        <source>The message&apos;s place in commit order</source>
        <translation>Der Platz der Nachricht in der Reihenfolge der Festschreibung</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>When the message was sent, corrected to cluster time</source>
        <translation>Wann die Nachricht gesendet wurde, auf Clusterzeit korrigiert</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>To</source>
        <translation>An</translation>
    </message>
    <message>
        <source>Payload</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Order</source>
        <translation>Reihenfolge</translation>
    </message>
    <message>
        <source>The delivery seq: the message&apos;s place in send-time order</source>
        <translation>Die Auslieferungsnummer: der Platz der Nachricht nach Sendezeit</translation>
    </message>
</context>
<context>
    <name>MessageLine</name>
    <message>
        <source>Message %1 from %2 to %3 at %4: %5</source>
        <translation>Nachricht %1 von %2 an %3 um %4: %5</translation>
    </message>
    <message>
        <source>late</source>
        <translation>spät</translation>
    </message>
    <message>
        <source>future</source>
        <translation>Zukunft</translation>
    </message>
</context>
<context>
    <name>MessageLines</name>
    <message>
        <source>%1 to %2</source>
        <translation>%1 zu %2</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
</context>
<context>
    <name>MessageList</name>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
</context>
<context>
    <name>MessageOptions</name>
    <message>
        <source>the cluster&apos;s default</source>
        <translation>der Vorgabe des Clusters</translation>
    </message>
    <message>
        <source>the leader&apos;s disk</source>
        <translation>der Platte des Leaders</translation>
    </message>
    <message>
        <source>a majority&apos;s disks</source>
        <translation>den Platten einer Mehrheit</translation>
    </message>
    <message>
        <source>all disks</source>
        <translation>allen Platten</translation>
    </message>
    <message>
        <source>new id</source>
        <translation>neue Id</translation>
    </message>
    <message>
        <source>id %1</source>
        <translation>Id %1</translation>
    </message>
    <message>
        <source>time %1</source>
        <translation>Zeit %1</translation>
    </message>
    <message>
        <source>acknowledged by %1</source>
        <translation>bestätigt von %1</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>Optionen</translation>
    </message>
    <message>
        <source>Message id</source>
        <translation>Nachrichten-Id</translation>
    </message>
    <message>
        <source>a new UUID</source>
        <translation>eine neue UUID</translation>
    </message>
    <message>
        <source>Acknowledged by</source>
        <translation>Bestätigt von</translation>
    </message>
    <message>
        <source>now</source>
        <translation>jetzt</translation>
    </message>
    <message>
        <source>Time to live</source>
        <translation>Lebensdauer</translation>
    </message>
    <message>
        <source>s</source>
        <translation>s</translation>
    </message>
    <message>
        <source>key %1</source>
        <translation>Schlüssel %1</translation>
    </message>
    <message>
        <source>headers</source>
        <translation>Header</translation>
    </message>
    <message>
        <source>group %1</source>
        <translation>Gruppe %1</translation>
    </message>
    <message>
        <source>priority %1</source>
        <translation>Priorität %1</translation>
    </message>
    <message>
        <source>due at %1</source>
        <translation>fällig um %1</translation>
    </message>
    <message>
        <source>id space %1</source>
        <translation>Id-Raum %1</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>none</source>
        <translation>ohne</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Gruppe</translation>
    </message>
    <message>
        <source>Priority, -9 to 9</source>
        <translation>Priorität, -9 bis 9</translation>
    </message>
    <message>
        <source>unlimited</source>
        <translation>unbegrenzt</translation>
    </message>
    <message>
        <source>Delay</source>
        <translation>Verzögerung</translation>
    </message>
    <message>
        <source>Or due at (Unix time)</source>
        <translation>Oder fällig (Unix-Zeit)</translation>
    </message>
    <message>
        <source>Headers, one per line</source>
        <translation>Header, einer je Zeile</translation>
    </message>
    <message>
        <source>Id space</source>
        <translation>Id-Raum</translation>
    </message>
    <message>
        <source>the token&apos;s</source>
        <translation>der des Tokens</translation>
    </message>
    <message>
        <source>Content type</source>
        <translation>Inhaltstyp</translation>
    </message>
    <message>
        <source>Sent at (Unix time)</source>
        <translation>Gesendet (Unix-Zeit)</translation>
    </message>
    <message>
        <source>Fill in variables such as {{n}}</source>
        <translation>Variablen wie {{n}} einsetzen</translation>
    </message>
    <message>
        <source>delay %1</source>
        <translation>Verzögerung %1</translation>
    </message>
    <message>
        <source>ttl %1</source>
        <translation>TTL %1</translation>
    </message>
</context>
<context>
    <name>MessageStates</name>
    <message>
        <source>No node answers</source>
        <translation>Kein Knoten antwortet</translation>
    </message>
    <message>
        <source>Reading the log</source>
        <translation>Das Log wird gelesen</translation>
    </message>
    <message>
        <source>No message matches the filter</source>
        <translation>Keine Nachricht passt zum Filter</translation>
    </message>
    <message>
        <source>The log could not be read</source>
        <translation>Das Log konnte nicht gelesen werden</translation>
    </message>
    <message>
        <source>No messages yet. Send one.</source>
        <translation>Noch keine Nachrichten. Senden Sie eine.</translation>
    </message>
    <message>
        <source>Searching, at #%1</source>
        <translation>Suche, bei #%1</translation>
    </message>
    <message>
        <source>Names must match exactly.</source>
        <translation>Namen müssen genau stimmen.</translation>
    </message>
    <message>
        <source>Reset the filter</source>
        <translation>Filter zurücksetzen</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Noch einmal versuchen</translation>
    </message>
    <message>
        <source>Send a message</source>
        <translation>Eine Nachricht senden</translation>
    </message>
    <message>
        <source>New messages that match the filter will appear here.</source>
        <translation>Neue Nachrichten, die zum Filter passen, erscheinen hier.</translation>
    </message>
    <message>
        <source>Messages appear here as soon as they are committed.</source>
        <translation>Nachrichten erscheinen hier, sobald sie festgeschrieben sind.</translation>
    </message>
    <message>
        <source>The messages are hidden from this token</source>
        <translation>Die Nachrichten sind vor diesem Token verborgen</translation>
    </message>
</context>
<context>
    <name>MessagesPage</name>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>%1 new</source>
        <translation>%1 neu</translation>
    </message>
    <message>
        <source>Newest</source>
        <translation>Neueste</translation>
    </message>
    <message>
        <source>#%1 to #%2 of %3 on %4</source>
        <translation>#%1 bis #%2 von %3 auf %4</translation>
    </message>
    <message>
        <source>Acknowledged before majority: this node is async.</source>
        <translation>Bestätigt vor der Mehrheit: Dieser Knoten ist async.</translation>
    </message>
    <message>
        <source>Searching, at #%1</source>
        <translation>Suche, bei #%1</translation>
    </message>
    <message>
        <source>Loading</source>
        <translation>Lädt</translation>
    </message>
    <message>
        <source>Older messages were removed by retention</source>
        <translation>Ältere Nachrichten hat die Aufbewahrungsregel entfernt</translation>
    </message>
    <message>
        <source>%1 committed, %2 ordered by time on %3</source>
        <translation>%1 festgeschrieben, %2 nach Zeit eingeordnet auf %3</translation>
    </message>
</context>
<context>
    <name>NameBrowser</name>
    <message>
        <source>A queue hands out the messages to one recipient as jobs, each to one worker.</source>
        <translation>Eine Warteschlange verteilt die Nachrichten an einen Empfänger als Aufträge, jeden an einen Worker.</translation>
    </message>
    <message>
        <source>An inbox remembers how far its recipient has read.</source>
        <translation>Ein Posteingang merkt sich, wie weit sein Empfänger gelesen hat.</translation>
    </message>
    <message>
        <source>Queues and inboxes, grouped by the parts of their names.</source>
        <translation>Warteschlangen und Posteingänge, nach den Teilen ihrer Namen gruppiert.</translation>
    </message>
    <message numerus="yes">
        <source>%1 name(s)</source>
        <translation>
            <numerusform>%1 Name</numerusform>
            <numerusform>%1 Namen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 inbox(es)</source>
        <translation>
            <numerusform>%1 Posteingang</numerusform>
            <numerusform>%1 Posteingänge</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 queue(s)</source>
        <translation>
            <numerusform>%1 Warteschlange</numerusform>
            <numerusform>%1 Warteschlangen</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, only those of your token</source>
        <translation>%1, nur die Ihres Tokens</translation>
    </message>
    <message>
        <source>Queues</source>
        <translation>Warteschlangen</translation>
    </message>
    <message>
        <source>Inboxes</source>
        <translation>Posteingänge</translation>
    </message>
    <message>
        <source>Tree</source>
        <translation>Baum</translation>
    </message>
    <message>
        <source>What is listed</source>
        <translation>Was aufgelistet wird</translation>
    </message>
    <message>
        <source>Find or open an inbox</source>
        <translation>Posteingang finden oder öffnen</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Alle</translation>
    </message>
    <message>
        <source>With dead jobs</source>
        <translation>Mit toten</translation>
    </message>
    <message>
        <source>Without workers</source>
        <translation>Ohne Worker</translation>
    </message>
    <message>
        <source>Which queues are listed</source>
        <translation>Welche Warteschlangen aufgelistet werden</translation>
    </message>
    <message>
        <source>These nodes run an earlier version. Only the first 1000 names are listed and searched. To open any other name, type it and press Enter.</source>
        <translation>Auf diesen Knoten läuft eine frühere Version. Nur die ersten 1000 Namen werden aufgelistet und durchsucht. Jeden anderen öffnen Sie, indem Sie ihn eingeben und die Eingabetaste drücken.</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>Warteschlange</translation>
    </message>
    <message>
        <source>Inbox</source>
        <translation>Posteingang</translation>
    </message>
    <message>
        <source>Recipient</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>Find a queue, or a job by id or name</source>
        <translation>Warteschlange suchen, oder Auftrag nach ID oder Name</translation>
    </message>
</context>
<context>
    <name>NameChip</name>
    <message>
        <source>The name must match exactly. Leave it empty for any name.</source>
        <translation>Der Name muss genau stimmen. Lassen Sie das Feld leer für alle Namen.</translation>
    </message>
</context>
<context>
    <name>NameColumns</name>
    <message>
        <source>Oldest job</source>
        <translation>Ältester</translation>
    </message>
    <message>
        <source>How long the oldest job that is ready, blocked or leased has been due</source>
        <translation>Seit wann der älteste Auftrag fällig ist, der bereit, blockiert oder in Arbeit ist</translation>
    </message>
    <message>
        <source>Read up to</source>
        <translation>Gelesen bis</translation>
    </message>
    <message>
        <source>The number of the last message that is acknowledged</source>
        <translation>Die Nummer der letzten bestätigten Nachricht</translation>
    </message>
    <message>
        <source>Unread</source>
        <translation>Ungelesen</translation>
    </message>
    <message>
        <source>Messages that are not acknowledged yet</source>
        <translation>Nachrichten, die noch nicht bestätigt sind</translation>
    </message>
    <message>
        <source>Oldest message</source>
        <translation>Älteste Nachricht</translation>
    </message>
    <message>
        <source>How long the first unread message has waited</source>
        <translation>Wie lange die erste ungelesene Nachricht schon wartet</translation>
    </message>
    <message>
        <source>Messages in inboxes that are not acknowledged yet</source>
        <translation>Nachrichten in Posteingängen, die noch nicht bestätigt sind</translation>
    </message>
</context>
<context>
    <name>NameCommands</name>
    <message>
        <source>%1 unread</source>
        <translation>%1 ungelesen</translation>
    </message>
    <message>
        <source>%1 ready, %2 dead</source>
        <translation>%1 bereit, %2 tot</translation>
    </message>
    <message>
        <source>Inbox</source>
        <translation>Posteingang</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>Warteschlange</translation>
    </message>
    <message>
        <source>List all %1 inboxes that match</source>
        <translation>Alle %1 passenden Posteingänge auflisten</translation>
    </message>
    <message>
        <source>List all %1 queues that match</source>
        <translation>Alle %1 passenden Warteschlangen auflisten</translation>
    </message>
    <message>
        <source>List all messages with the id %1</source>
        <translation>Alle Nachrichten mit der Id %1 zeigen</translation>
    </message>
    <message>
        <source>Job</source>
        <translation>Auftrag</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Stored result</source>
        <translation>Gespeichertes Ergebnis</translation>
    </message>
    <message>
        <source>Jobs with this name</source>
        <translation>Aufträge mit diesem Namen</translation>
    </message>
    <message>
        <source>Search for more jobs</source>
        <translation>Nach weiteren Aufträgen suchen</translation>
    </message>
</context>
<context>
    <name>NearEvent</name>
    <message>
        <source>%1, %2: %3</source>
        <translation>%1, %2: %3</translation>
    </message>
    <message>
        <source>this</source>
        <translation>dieses</translation>
    </message>
</context>
<context>
    <name>NewMemberForm</name>
    <message>
        <source>Add a node</source>
        <translation>Einen Knoten aufnehmen</translation>
    </message>
    <message>
        <source>Id</source>
        <translation>Id</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Voter</source>
        <translation>Stimmberechtigt</translation>
    </message>
    <message>
        <source>Learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>A voter counts towards the majority: with %1 voters, %2 must store a message.</source>
        <translation>Ein stimmberechtigter Knoten zählt zur Mehrheit: Bei %1 Stimmen müssen %2 eine Nachricht speichern.</translation>
    </message>
    <message>
        <source>A learner receives all messages, but does not count towards the majority.</source>
        <translation>Ein Learner empfängt alle Nachrichten, zählt aber nicht zur Mehrheit.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Add it</source>
        <translation>Aufnehmen</translation>
    </message>
    <message>
        <source>%1 is a member now.</source>
        <translation>%1 ist jetzt Mitglied.</translation>
    </message>
    <message>
        <source>Add the node here, and start it with --join and the address of one of these nodes. It receives all earlier messages, and only then counts towards the majority.</source>
        <translation>Fügen Sie den Knoten hier hinzu, und starten Sie ihn mit --join und der Adresse eines dieser Knoten. Er erhält alle früheren Nachrichten und zählt erst danach zur Mehrheit.</translation>
    </message>
</context>
<context>
    <name>NewToken</name>
    <message>
        <source>The first token</source>
        <translation>Das erste Token</translation>
    </message>
    <message>
        <source>New token</source>
        <translation>Neues Token</translation>
    </message>
    <message>
        <source>the name of a program or a person</source>
        <translation>Name eines Programms oder einer Person</translation>
    </message>
    <message>
        <source>It is not known whether the token was created. Try again: a retry does not create a second token.</source>
        <translation>Ob das Token ausgestellt wurde, ist nicht bekannt. Versuchen Sie es noch einmal: Ein zweites Token entsteht dabei nicht.</translation>
    </message>
    <message>
        <source>Create the token</source>
        <translation>Token ausstellen</translation>
    </message>
    <message>
        <source>The first token turns authentication on. Requests without a token are then refused, including those of running programs, so give each program a token afterwards. This monitor switches to the new token.</source>
        <translation>Das erste Token schaltet die Authentifizierung ein. Anfragen ohne Token werden dann abgewiesen, auch die laufender Programme. Geben Sie danach also jedem Programm ein Token. Dieser Monitor wechselt zum neuen Token.</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>Läuft ab</translation>
    </message>
    <message>
        <source>never</source>
        <translation>nie</translation>
    </message>
    <message>
        <source>in a day</source>
        <translation>in einem Tag</translation>
    </message>
    <message>
        <source>in 30 days</source>
        <translation>in 30 Tagen</translation>
    </message>
    <message>
        <source>in 90 days</source>
        <translation>in 90 Tagen</translation>
    </message>
    <message>
        <source>in a year</source>
        <translation>in einem Jahr</translation>
    </message>
</context>
<context>
    <name>NoNames</name>
    <message>
        <source>Open it</source>
        <translation>Öffnen</translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s) wait(s) under this name, but no worker has ever asked for them.</source>
        <translation>
            <numerusform>%1 Auftrag wartet unter diesem Namen, aber kein Worker hat je danach gefragt.</numerusform>
            <numerusform>%1 Aufträge warten unter diesem Namen, aber kein Worker hat je danach gefragt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Names that your token may not consume from are hidden.</source>
        <translation>Namen, die Ihr Token nicht bearbeiten darf, sind verborgen.</translation>
    </message>
    <message>
        <source>The search is case-sensitive.</source>
        <translation>Die Suche unterscheidet Groß- und Kleinschreibung.</translation>
    </message>
    <message>
        <source>An inbox is listed here when its recipient has acknowledged a message for the first time.</source>
        <translation>Ein Posteingang steht hier, wenn sein Empfänger zum ersten Mal eine Nachricht bestätigt hat.</translation>
    </message>
    <message>
        <source>A queue is listed here once it has been created, has settings, or a worker has asked for its jobs.</source>
        <translation>Eine Warteschlange steht hier, sobald sie angelegt wurde, Einstellungen hat oder ein Worker nach ihren Aufträgen gefragt hat.</translation>
    </message>
    <message>
        <source>“%1” has never had a worker</source>
        <translation>„%1“ hatte noch nie einen Worker</translation>
    </message>
    <message>
        <source>No queue matches both the search and the filter</source>
        <translation>Keine Warteschlange passt zu Suche und Filter</translation>
    </message>
    <message>
        <source>No queue has dead jobs</source>
        <translation>Keine Warteschlange hat tote Aufträge</translation>
    </message>
    <message>
        <source>No queue is waiting for a worker</source>
        <translation>Keine Warteschlange wartet auf einen Worker</translation>
    </message>
    <message>
        <source>No inbox has “%1” in its name</source>
        <translation>Kein Posteingang hat „%1“ im Namen</translation>
    </message>
    <message>
        <source>No queue has “%1” in its name</source>
        <translation>Keine Warteschlange hat „%1“ im Namen</translation>
    </message>
    <message>
        <source>No inboxes yet</source>
        <translation>Noch keine Posteingänge</translation>
    </message>
    <message>
        <source>No queues yet</source>
        <translation>Noch keine Warteschlangen</translation>
    </message>
</context>
<context>
    <name>NodeActions</name>
    <message>
        <source>Hand leadership to %1?</source>
        <translation>Die Führung an %1 übergeben?</translation>
    </message>
    <message>
        <source>Hand leadership over?</source>
        <translation>Die Führung übergeben?</translation>
    </message>
    <message>
        <source>Hand over</source>
        <translation>Übergeben</translation>
    </message>
    <message>
        <source>Change it</source>
        <translation>Ändern</translation>
    </message>
    <message>
        <source>Remove %1 from the cluster?</source>
        <translation>%1 aus dem Cluster entfernen?</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
    <message>
        <source>Leadership is handed over.</source>
        <translation>Die Führung ist übergeben.</translation>
    </message>
    <message>
        <source>The members were changed.</source>
        <translation>Die Mitglieder wurden geändert.</translation>
    </message>
    <message>
        <source>The node was removed.</source>
        <translation>Der Knoten wurde entfernt.</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>Aktualisieren</translation>
    </message>
    <message>
        <source>Show in the drawer</source>
        <translation>Im Seitenblatt zeigen</translation>
    </message>
    <message>
        <source>Show the whole cluster</source>
        <translation>Den ganzen Cluster zeigen</translation>
    </message>
    <message>
        <source>Hand leadership over</source>
        <translation>Führung übergeben</translation>
    </message>
    <message>
        <source>Make it the leader</source>
        <translation>Zum Leader machen</translation>
    </message>
    <message>
        <source>Take a snapshot</source>
        <translation>Snapshot erstellen</translation>
    </message>
    <message>
        <source>Remove from the cluster</source>
        <translation>Aus dem Cluster entfernen</translation>
    </message>
    <message>
        <source>%1 stops accepting messages, and waits until the new leader has caught up. Senders wait for a moment, and no message is lost.</source>
        <translation>%1 nimmt keine Nachrichten mehr an und wartet, bis der neue Leader aufgeholt hat. Absender warten einen Moment, und keine Nachricht geht verloren.</translation>
    </message>
    <message>
        <source>Make %1 a voter?</source>
        <translation>%1 eine Stimme geben?</translation>
    </message>
    <message>
        <source>Make %1 a learner?</source>
        <translation>%1 zum Learner machen?</translation>
    </message>
    <message>
        <source>The cluster then has one more voter, and a majority may need one more node.</source>
        <translation>Der Cluster hat dann eine Stimme mehr, und eine Mehrheit braucht vielleicht einen Knoten mehr.</translation>
    </message>
    <message>
        <source>The node still receives all messages, but no longer votes or counts towards the majority.</source>
        <translation>Der Knoten empfängt weiter alle Nachrichten, stimmt aber nicht mehr ab und zählt nicht mehr zur Mehrheit.</translation>
    </message>
    <message>
        <source>The node leaves the cluster, and its data stays on its disk. To bring it back, add it again.</source>
        <translation>Der Knoten verlässt den Cluster, und seine Daten bleiben auf seiner Platte. Um ihn zurückzuholen, fügen Sie ihn wieder hinzu.</translation>
    </message>
    <message>
        <source>%1 has taken a snapshot. Its log now begins at %2.</source>
        <translation>%1 hat einen Snapshot gemacht. Sein Log beginnt jetzt bei %2.</translation>
    </message>
    <message>
        <source>Make it a voter</source>
        <translation>Eine Stimme geben</translation>
    </message>
    <message>
        <source>Make it a learner</source>
        <translation>Zum Learner machen</translation>
    </message>
    <message>
        <source>Show all pages as this node sees them</source>
        <translation>Alle Seiten aus Sicht dieses Knotens zeigen</translation>
    </message>
</context>
<context>
    <name>NodeAddress</name>
    <message>
        <source>Type the address of a node, such as 127.0.0.1:8000.</source>
        <translation>Geben Sie die Adresse eines Knotens ein, etwa 127.0.0.1:8000.</translation>
    </message>
    <message>
        <source>There are more than %1 addresses. One is enough: the monitor discovers the other nodes.</source>
        <translation>Das sind mehr als %1 Adressen. Eine genügt: Der Monitor findet die anderen Knoten.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an address. Write host:port, such as 127.0.0.1:8000.</source>
        <translation>„%1“ ist keine Adresse. Schreiben Sie host:port, etwa 127.0.0.1:8000.</translation>
    </message>
    <message>
        <source>An address must not contain a token or a password. Enter the token in its own field.</source>
        <translation>Eine Adresse darf weder Token noch Passwort enthalten. Geben Sie das Token in sein eigenes Feld ein.</translation>
    </message>
    <message>
        <source>Nodes speak http and https, not %1.</source>
        <translation>Knoten sprechen http und https, nicht %1.</translation>
    </message>
</context>
<context>
    <name>NodeDrawer</name>
    <message>
        <source>1 fault</source>
        <translation>1 Fehler</translation>
    </message>
    <message>
        <source>%1 faults</source>
        <translation>%1 Fehler</translation>
    </message>
    <message>
        <source>Storage failed: %1</source>
        <translation>Speicher ausgefallen: %1</translation>
    </message>
    <message>
        <source>This node acknowledges messages before a majority has them (async).</source>
        <translation>Dieser Knoten bestätigt Nachrichten, bevor eine Mehrheit sie hat (async).</translation>
    </message>
    <message>
        <source>Consensus</source>
        <translation>Konsens</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>Term</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Commit, applied</source>
        <translation>Commit, angewandt</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>Log</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>Behind the leader</source>
        <translation>Hinter dem Leader</translation>
    </message>
    <message>
        <source>%1 entries</source>
        <translation>%1 Einträge</translation>
    </message>
    <message>
        <source>Mode, quorum</source>
        <translation>Modus, Quorum</translation>
    </message>
    <message>
        <source>Links</source>
        <translation>Leitungen</translation>
    </message>
    <message>
        <source>This node knows no other node.</source>
        <translation>Dieser Knoten kennt keinen anderen.</translation>
    </message>
    <message>
        <source>Work, clock and disk</source>
        <translation>Arbeit, Uhr und Platte</translation>
    </message>
    <message>
        <source>Acknowledged, applied per second</source>
        <translation>Bestätigt, angewandt je Sekunde</translation>
    </message>
    <message>
        <source>Latency p50, p99</source>
        <translation>Latenz p50, p99</translation>
    </message>
    <message>
        <source>Clock offset</source>
        <translation>Uhrversatz</translation>
    </message>
    <message>
        <source>Cluster time minus its own clock</source>
        <translation>Clusterzeit minus seine Uhr</translation>
    </message>
    <message>
        <source>Last disk sync</source>
        <translation>Letztes Sichern der Platte</translation>
    </message>
    <message>
        <source>Free disk space</source>
        <translation>Freier Plattenplatz</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Hand over</source>
        <translation>Übergeben</translation>
    </message>
    <message>
        <source>Make leader</source>
        <translation>Zum Leader machen</translation>
    </message>
    <message>
        <source>Snapshot</source>
        <translation>Snapshot</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>Aktionen</translation>
    </message>
    <message>
        <source>Certificate expires</source>
        <translation>Zertifikat läuft ab</translation>
    </message>
</context>
<context>
    <name>NodeFields</name>
    <message>
        <source>Identity</source>
        <translation>Identität</translation>
    </message>
    <message>
        <source>Id</source>
        <translation>Id</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>Host</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Port</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Incarnation</source>
        <translation>Inkarnation</translation>
    </message>
    <message>
        <source>Consensus</source>
        <translation>Konsens</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>Serving</source>
        <translation>Nimmt an</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>Term</translation>
    </message>
    <message>
        <source>Voted for</source>
        <translation>Stimmte für</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Leader URL</source>
        <translation>URL des Leaders</translation>
    </message>
    <message>
        <source>Election timeout</source>
        <translation>Wahlfrist</translation>
    </message>
    <message>
        <source>Replication</source>
        <translation>Replikation</translation>
    </message>
    <message>
        <source>Mode</source>
        <translation>Modus</translation>
    </message>
    <message>
        <source>Quorum</source>
        <translation>Quorum</translation>
    </message>
    <message>
        <source>Effective quorum</source>
        <translation>Wirksames Quorum</translation>
    </message>
    <message>
        <source>Committed seq</source>
        <translation>Festgeschrieben bis Nr.</translation>
    </message>
    <message>
        <source>Delivered seq</source>
        <translation>Ausgeliefert bis Nr.</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>Rückstand</translation>
    </message>
    <message>
        <source>Committed entries that the node lacks, as counted by the leader</source>
        <translation>Festgeschriebene Einträge, die dem Knoten nach Zählung des Leaders fehlen</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>Log</translation>
    </message>
    <message>
        <source>Commit index</source>
        <translation>Commit-Index</translation>
    </message>
    <message>
        <source>Applied index</source>
        <translation>Angewandter Index</translation>
    </message>
    <message>
        <source>Last index</source>
        <translation>Letzter Index</translation>
    </message>
    <message>
        <source>Durable index</source>
        <translation>Dauerhafter Index</translation>
    </message>
    <message>
        <source>First index</source>
        <translation>Erster Index</translation>
    </message>
    <message>
        <source>Snapshot index</source>
        <translation>Snapshot-Index</translation>
    </message>
    <message>
        <source>First seq kept</source>
        <translation>Erste behaltene Nr.</translation>
    </message>
    <message>
        <source>Messages kept</source>
        <translation>Behaltene Nachrichten</translation>
    </message>
    <message>
        <source>Bytes kept</source>
        <translation>Behaltene Bytes</translation>
    </message>
    <message>
        <source>State hash</source>
        <translation>Hash des Zustands</translation>
    </message>
    <message>
        <source>The same on nodes that have applied the same entries</source>
        <translation>Gleich auf Knoten, die dieselben Einträge angewandt haben</translation>
    </message>
    <message>
        <source>Delivery</source>
        <translation>Auslieferung</translation>
    </message>
    <message>
        <source>Store latency, mean</source>
        <translation>Speicherdauer, im Mittel</translation>
    </message>
    <message>
        <source>Correction, mean</source>
        <translation>Korrektur, im Mittel</translation>
    </message>
    <message>
        <source>By how much timestamps were moved</source>
        <translation>Um wie viel Zeitstempel verschoben wurden</translation>
    </message>
    <message>
        <source>Last recovery</source>
        <translation>Letzte Wiederherstellung</translation>
    </message>
    <message>
        <source>Acknowledged per second</source>
        <translation>Bestätigt je Sekunde</translation>
    </message>
    <message>
        <source>Applied per second</source>
        <translation>Angewandt je Sekunde</translation>
    </message>
    <message>
        <source>Latency p50</source>
        <translation>Latenz p50</translation>
    </message>
    <message>
        <source>Latency p95</source>
        <translation>Latenz p95</translation>
    </message>
    <message>
        <source>Latency p99</source>
        <translation>Latenz p99</translation>
    </message>
    <message>
        <source>Waiting for delivery</source>
        <translation>Warten auf Auslieferung</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>Uhr</translation>
    </message>
    <message>
        <source>Synchronised</source>
        <translation>Abgeglichen</translation>
    </message>
    <message>
        <source>Offset</source>
        <translation>Versatz</translation>
    </message>
    <message>
        <source>Cluster time minus the node&apos;s own clock</source>
        <translation>Clusterzeit minus Uhr des Knotens</translation>
    </message>
    <message>
        <source>Accuracy</source>
        <translation>Genauigkeit</translation>
    </message>
    <message>
        <source>Drift</source>
        <translation>Drift</translation>
    </message>
    <message>
        <source>Last sync</source>
        <translation>Letzter Abgleich</translation>
    </message>
    <message>
        <source>Clock jumps</source>
        <translation>Uhrsprünge</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>Platte</translation>
    </message>
    <message>
        <source>Free</source>
        <translation>Frei</translation>
    </message>
    <message>
        <source>Reserve</source>
        <translation>Reserve</translation>
    </message>
    <message>
        <source>Failure</source>
        <translation>Ausfall</translation>
    </message>
    <message>
        <source>Load</source>
        <translation>Last</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
    <message>
        <source>Subscribers</source>
        <translation>Abonnenten</translation>
    </message>
    <message>
        <source>Inboxes</source>
        <translation>Postfächer</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Since its start</source>
        <translation>Seit seinem Start</translation>
    </message>
    <message>
        <source>Accepted</source>
        <translation>Angenommen</translation>
    </message>
    <message>
        <source>Duplicates</source>
        <translation>Doppelte</translation>
    </message>
    <message>
        <source>Rejected</source>
        <translation>Abgelehnt</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Unbekannt</translation>
    </message>
    <message>
        <source>Entries applied</source>
        <translation>Angewandte Einträge</translation>
    </message>
    <message>
        <source>Messages delivered</source>
        <translation>Ausgelieferte Nachrichten</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>Wahlen</translation>
    </message>
    <message>
        <source>Elections won</source>
        <translation>Gewonnene Wahlen</translation>
    </message>
    <message>
        <source>Leader changes</source>
        <translation>Wechsel des Leaders</translation>
    </message>
    <message>
        <source>never seen</source>
        <translation>nie gesehen</translation>
    </message>
    <message>
        <source>itself</source>
        <translation>er selbst</translation>
    </message>
    <message>
        <source>Peers</source>
        <translation>Peers</translation>
    </message>
    <message>
        <source>%1, heard</source>
        <translation>%1, gehört</translation>
    </message>
    <message>
        <source>%1, clock offset</source>
        <translation>%1, Uhrversatz</translation>
    </message>
    <message>
        <source>%1, clock delay</source>
        <translation>%1, Uhrverzögerung</translation>
    </message>
    <message>
        <source>Identifies the data directory: it changes when the node starts with an empty one</source>
        <translation>Kennzeichnet das Datenverzeichnis: Sie ändert sich, wenn der Knoten mit einem leeren startet</translation>
    </message>
    <message>
        <source>Whether the node accepts messages: only a leader that is ready does</source>
        <translation>Ob der Knoten Nachrichten annimmt: Das tut nur ein Leader, der bereit ist</translation>
    </message>
    <message>
        <source>How many disks must hold an entry, with the current voters</source>
        <translation>Wie viele Platten einen Eintrag haben müssen, bei den jetzigen Stimmen</translation>
    </message>
    <message>
        <source>Waiting for an answer</source>
        <translation>Warten auf eine Antwort</translation>
    </message>
    <message>
        <source>Process</source>
        <translation>Prozess</translation>
    </message>
    <message>
        <source>Up for</source>
        <translation>Läuft seit</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>Arbeitsspeicher</translation>
    </message>
    <message>
        <source>CPU, since its start</source>
        <translation>CPU, seit dem Start</translation>
    </message>
    <message>
        <source>Share of one core, on average</source>
        <translation>Anteil eines Kerns, im Mittel</translation>
    </message>
    <message>
        <source>Open files</source>
        <translation>Offene Dateien</translation>
    </message>
    <message>
        <source>Open files, limit</source>
        <translation>Offene Dateien, Limit</translation>
    </message>
    <message>
        <source>What it waits for</source>
        <translation>Worauf er wartet</translation>
    </message>
    <message>
        <source>Enough free space</source>
        <translation>Genug freier Platz</translation>
    </message>
    <message>
        <source>Refused under load</source>
        <translation>Wegen Last abgewiesen</translation>
    </message>
    <message>
        <source>silent for %1</source>
        <translation>still seit %1</translation>
    </message>
    <message>
        <source>answers</source>
        <translation>antwortet</translation>
    </message>
    <message>
        <source>answered %1</source>
        <translation>letzte Antwort %1</translation>
    </message>
</context>
<context>
    <name>NodeHeaderCell</name>
    <message>
        <source>%1, %2, %3</source>
        <translation>%1, %2, %3</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Actions for %1</source>
        <translation>Aktionen für %1</translation>
    </message>
</context>
<context>
    <name>NodeLine</name>
    <message>
        <source>commit %1, lag %2, clock ±%3</source>
        <translation>Commit %1, Rückstand %2, Uhr ±%3</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>NodePicker</name>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>all nodes; pages read from %1</source>
        <translation>alle Knoten; Seiten lesen von %1</translation>
    </message>
    <message>
        <source>all nodes</source>
        <translation>alle Knoten</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
</context>
<context>
    <name>NodeRow</name>
    <message>
        <source>Coming back</source>
        <translation>Kommt zurück</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>Ausgefallen</translation>
    </message>
    <message>
        <source>Silent</source>
        <translation>Stumm</translation>
    </message>
    <message>
        <source>Pause %1 for 5 s?</source>
        <translation>%1 für 5 s anhalten?</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pause</translation>
    </message>
    <message>
        <source>Kill %1?</source>
        <translation>%1 abschießen?</translation>
    </message>
    <message>
        <source>Kill</source>
        <translation>Abschießen</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>%1, 1 fault</source>
        <translation>%1, 1 Fehler</translation>
    </message>
    <message>
        <source>%1, %2 faults</source>
        <translation>%1, %2 Fehler</translation>
    </message>
    <message>
        <source>Pause %1 for 5 s</source>
        <translation>%1 für 5 s anhalten</translation>
    </message>
    <message>
        <source>Kill %1: a process kill, not a power loss</source>
        <translation>%1 abschießen: ein Prozessabbruch, kein Stromausfall</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Starten</translation>
    </message>
</context>
<context>
    <name>NodeTableRow</name>
    <message>
        <source>differs</source>
        <translation>verschieden</translation>
    </message>
</context>
<context>
    <name>NodeTableView</name>
    <message>
        <source>Field</source>
        <translation>Feld</translation>
    </message>
    <message>
        <source>Fields of the nodes</source>
        <translation>Felder der Knoten</translation>
    </message>
    <message>
        <source>The row was copied.</source>
        <translation>Die Zeile ist kopiert.</translation>
    </message>
    <message>
        <source>No differences</source>
        <translation>Keine Unterschiede</translation>
    </message>
    <message>
        <source>Nothing found</source>
        <translation>Nichts gefunden</translation>
    </message>
    <message>
        <source>All fields that should be equal on every node are equal.</source>
        <translation>Alle Felder, die auf jedem Knoten gleich sein sollen, sind gleich.</translation>
    </message>
    <message>
        <source>No field name contains this text.</source>
        <translation>Kein Feldname enthält diesen Text.</translation>
    </message>
</context>
<context>
    <name>NodeWords</name>
    <message>
        <source>Term %1: starting an election: %2.</source>
        <translation>Term %1: Wahl begonnen: %2.</translation>
    </message>
    <message>
        <source>Term %1: voting for %2: %3.</source>
        <translation>Term %1: stimmt für %2: %3.</translation>
    </message>
    <message>
        <source>Term %1: this node leads: %2.</source>
        <translation>Term %1: Dieser Knoten führt: %2.</translation>
    </message>
    <message>
        <source>Term %1: following %2.</source>
        <translation>Term %1: folgt %2.</translation>
    </message>
    <message>
        <source>Term %1: stepping down: %2.</source>
        <translation>Term %1: gibt die Führung ab: %2.</translation>
    </message>
    <message>
        <source>Lost %1: %2.</source>
        <translation>%1 verloren: %2.</translation>
    </message>
    <message>
        <source>Reached %1 again.</source>
        <translation>%1 wieder erreicht.</translation>
    </message>
    <message>
        <source>Admitting member %1 at %2.</source>
        <translation>Nimmt Mitglied %1 unter %2 auf.</translation>
    </message>
    <message>
        <source>Forming cluster %1.</source>
        <translation>Gründet Cluster %1.</translation>
    </message>
    <message>
        <source>The disk is stalled: %1.</source>
        <translation>Der Datenträger hängt: %1.</translation>
    </message>
    <message>
        <source>Entries were lost at %1: %2.</source>
        <translation>Bei %1 gingen Einträge verloren: %2.</translation>
    </message>
    <message>
        <source>Changing the members: %1.</source>
        <translation>Ändert die Mitglieder: %1.</translation>
    </message>
    <message>
        <source>Membership change: %1.</source>
        <translation>Änderung der Mitglieder: %1.</translation>
    </message>
    <message>
        <source>Removed: %1.</source>
        <translation>Entfernt: %1.</translation>
    </message>
    <message>
        <source>Leadership to %1: %2.</source>
        <translation>Führung an %1: %2.</translation>
    </message>
    <message>
        <source>Sending the state to %1: %2.</source>
        <translation>Sendet den Zustand an %1: %2.</translation>
    </message>
    <message>
        <source>Installing a snapshot: %1.</source>
        <translation>Übernimmt einen Snapshot: %1.</translation>
    </message>
    <message>
        <source>Compacted: %1.</source>
        <translation>Log gekürzt: %1.</translation>
    </message>
    <message>
        <source>Injected: %1.</source>
        <translation>Störung: %1.</translation>
    </message>
    <message>
        <source>Healed: %1.</source>
        <translation>Störung behoben: %1.</translation>
    </message>
    <message>
        <source>This node stops writing, voting and acknowledging: %1</source>
        <translation>Dieser Knoten schreibt, wählt und bestätigt nicht mehr: %1</translation>
    </message>
    <message>
        <source>The disk has space again: messages are accepted.</source>
        <translation>Der Datenträger hat wieder Platz: Nachrichten werden angenommen.</translation>
    </message>
    <message>
        <source>Only %1 bytes are free, below the reserve of %2: messages are refused until there is space. Free some; dsmsg status shows what uses it.</source>
        <translation>Nur %1 Bytes sind frei, weniger als die Reserve von %2: Nachrichten werden erst angenommen, wenn wieder Platz ist. Platz schaffen; dsmsg status sagt, was ihn belegt.</translation>
    </message>
    <message>
        <source>The clock is synchronised: cluster time minus own clock is %1, accurate to %2.</source>
        <translation>Die Uhr ist synchronisiert: Clusterzeit minus eigene Uhr ist %1, auf %2 genau.</translation>
    </message>
    <message>
        <source>Clock synchronisation is lost: this node has a recent time from %1 of %2 voters, and %3 are needed. Cluster time continues, %4.</source>
        <translation>Die Uhren sind nicht mehr synchronisiert: Die Zeit von %1 von %2 stimmberechtigten Knoten ist bekannt, %3 sind nötig. Die Clusterzeit läuft weiter, %4.</translation>
    </message>
    <message>
        <source>The wall clock of this machine jumped by %1. Cluster time jumps only if most clocks are set by 10 s or more.</source>
        <translation>Die Uhr dieses Rechners sprang um %1. Die Clusterzeit springt nur, wenn die meisten Uhren um 10 s oder mehr verstellt werden.</translation>
    </message>
    <message>
        <source>The wall clock of this machine jumped by %1.</source>
        <translation>Die Uhr dieses Rechners sprang um %1.</translation>
    </message>
    <message>
        <source>The clocks are confirmed: removal by age and ttl is on time.</source>
        <translation>Die Uhren sind bestätigt: Alte und abgelaufene Nachrichten werden pünktlich entfernt.</translation>
    </message>
    <message>
        <source>no leader was heard for an election timeout</source>
        <translation>eine Wahlfrist lang war kein Leader zu hören</translation>
    </message>
    <message>
        <source>the leader hands over to this node</source>
        <translation>der Leader übergibt an diesen Knoten</translation>
    </message>
    <message>
        <source>its log is at least as complete as ours</source>
        <translation>sein Log ist mindestens so vollständig wie das eigene</translation>
    </message>
    <message>
        <source>a majority voted for this node</source>
        <translation>eine Mehrheit stimmte für ihn</translation>
    </message>
    <message>
        <source>this node forms the cluster</source>
        <translation>er gründet den Cluster</translation>
    </message>
    <message>
        <source>a message of a later term arrived</source>
        <translation>eine Nachricht eines späteren Terms kam an</translation>
    </message>
    <message>
        <source>another node leads this term</source>
        <translation>ein anderer Knoten führt in diesem Term</translation>
    </message>
    <message>
        <source>another node campaigns</source>
        <translation>ein anderer Knoten stellt sich zur Wahl</translation>
    </message>
    <message>
        <source>a majority refused the vote</source>
        <translation>eine Mehrheit verweigerte die Stimme</translation>
    </message>
    <message>
        <source>no majority answered for an election timeout</source>
        <translation>eine Wahlfrist lang antwortete keine Mehrheit</translation>
    </message>
    <message>
        <source>this node&apos;s disk does not answer</source>
        <translation>der eigene Datenträger antwortet nicht</translation>
    </message>
    <message>
        <source>this node did not run for longer than an election timeout</source>
        <translation>dieser Knoten stand länger als eine Wahlfrist still</translation>
    </message>
    <message>
        <source>this node is not a voter any more</source>
        <translation>dieser Knoten ist nicht mehr stimmberechtigt</translation>
    </message>
    <message>
        <source>this node is no longer a member of the cluster</source>
        <translation>dieser Knoten gehört nicht mehr zum Cluster</translation>
    </message>
    <message>
        <source>a write has not finished for an election timeout</source>
        <translation>ein Schreibvorgang ist seit einer Wahlfrist nicht fertig</translation>
    </message>
    <message>
        <source>the link is down</source>
        <translation>die Verbindung ist unterbrochen</translation>
    </message>
    <message>
        <source>the leader&apos;s disk is full</source>
        <translation>der Datenträger des Leaders ist voll</translation>
    </message>
    <message>
        <source>leadership is being handed over</source>
        <translation>die Führung wird übergeben</translation>
    </message>
    <message>
        <source>aborted: the successor did not take over in time</source>
        <translation>aufgegeben: Der Nachfolger übernahm nicht rechtzeitig</translation>
    </message>
    <message>
        <source>both sets of voters decide</source>
        <translation>beide Gruppen entscheiden</translation>
    </message>
    <message>
        <source>the change is complete</source>
        <translation>die Änderung ist abgeschlossen</translation>
    </message>
    <message>
        <source>as requested</source>
        <translation>wie verlangt</translation>
    </message>
    <message>
        <source>a new voter has caught up</source>
        <translation>ein neuer stimmberechtigter Knoten hat aufgeholt</translation>
    </message>
    <message>
        <source>every member runs a newer version</source>
        <translation>alle Mitglieder haben eine neuere Version</translation>
    </message>
    <message>
        <source>a member came back without its data and starts as a learner</source>
        <translation>ein Mitglied kam ohne seine Daten zurück und beginnt als Learner</translation>
    </message>
    <message>
        <source>the entries that it needs next are compacted</source>
        <translation>die Einträge, die er als nächste braucht, sind nicht mehr im Log</translation>
    </message>
    <message>
        <source>the state as of entry %1</source>
        <translation>der Zustand bei Eintrag %1</translation>
    </message>
    <message>
        <source>the log begins after entry %1</source>
        <translation>das Log beginnt nach Eintrag %1</translation>
    </message>
    <message>
        <source>with an error of up to %1 and growing</source>
        <translation>auf %1 genau, Tendenz steigend</translation>
    </message>
    <message>
        <source>its error unknown</source>
        <translation>mit unbekannter Abweichung</translation>
    </message>
    <message>
        <source>The leader has stopped answering the monitor.</source>
        <translation>Der Leader antwortet dem Monitor nicht mehr.</translation>
    </message>
    <message>
        <source>The node has stopped answering the monitor.</source>
        <translation>Der Knoten antwortet dem Monitor nicht mehr.</translation>
    </message>
    <message>
        <source>The node answers the monitor again.</source>
        <translation>Der Knoten antwortet dem Monitor wieder.</translation>
    </message>
    <message>
        <source>The cluster has no leader.</source>
        <translation>Der Cluster hat keinen Leader.</translation>
    </message>
    <message>
        <source>No majority: too few nodes answer and can store messages.</source>
        <translation>Keine Mehrheit: Zu wenige Knoten antworten und können Nachrichten speichern.</translation>
    </message>
    <message>
        <source>A majority of the nodes is back.</source>
        <translation>Eine Mehrheit der Knoten ist zurück.</translation>
    </message>
    <message>
        <source>The new cluster gets a room of %1 bytes. When it fills, old messages that nobody needs are removed. dsmsg room changes it.</source>
        <translation>Der neue Cluster bekommt einen Raum von %1 Bytes. Wird er voll, werden alte Nachrichten entfernt, die niemand braucht. dsmsg room ändert ihn.</translation>
    </message>
</context>
<context>
    <name>NodesPage</name>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Find a field</source>
        <translation>Ein Feld suchen</translation>
    </message>
    <message>
        <source>Only differences</source>
        <translation>Nur Unterschiede</translation>
    </message>
    <message>
        <source>The nodes agree</source>
        <translation>Die Knoten sind sich einig</translation>
    </message>
    <message numerus="yes">
        <source>%n field(s) differ</source>
        <translation>
            <numerusform>%n Feld unterscheidet sich</numerusform>
            <numerusform>%n Felder unterscheiden sich</numerusform>
        </translation>
    </message>
    <message>
        <source>The status of all nodes, side by side. Fields that should be equal but differ are marked.</source>
        <translation>Der Status aller Knoten, nebeneinander. Felder, die gleich sein sollen, es aber nicht sind, sind markiert.</translation>
    </message>
</context>
<context>
    <name>NodesPanel</name>
    <message>
        <source>local cluster</source>
        <translation>lokaler Cluster</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Delete the local cluster?</source>
        <translation>Den lokalen Cluster löschen?</translation>
    </message>
    <message>
        <source>Its nodes are stopped and everything they stored is deleted. This cannot be undone.</source>
        <translation>Seine Knoten werden angehalten, und alles Gespeicherte wird gelöscht. Das lässt sich nicht zurücknehmen.</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>The local cluster</source>
        <translation>Der lokale Cluster</translation>
    </message>
    <message>
        <source>Stop the cluster</source>
        <translation>Cluster anhalten</translation>
    </message>
    <message>
        <source>Stop it and delete its messages</source>
        <translation>Anhalten und seine Nachrichten löschen</translation>
    </message>
</context>
<context>
    <name>Notice</name>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
</context>
<context>
    <name>NumberField</name>
    <message>
        <source>Between %1 and %2.</source>
        <translation>Zwischen %1 und %2.</translation>
    </message>
    <message>
        <source>Enter a number.</source>
        <translation>Geben Sie eine Zahl ein.</translation>
    </message>
</context>
<context>
    <name>OrderingPage</name>
    <message>
        <source>Ordering</source>
        <translation>Reihenfolge</translation>
    </message>
    <message>
        <source>A message waits until it is older than the window. Messages that were sent earlier but arrive later can then be delivered before it.</source>
        <translation>Eine Nachricht wartet, bis sie älter ist als das Fenster. So können Nachrichten, die früher gesendet wurden, aber später ankommen, vor ihr ausgeliefert werden.</translation>
    </message>
    <message>
        <source>on the leader, the last five minutes</source>
        <translation>auf dem Leader, letzte fünf Minuten</translation>
    </message>
    <message>
        <source>Messages that wait for delivery</source>
        <translation>Nachrichten, die auf ihre Auslieferung warten</translation>
    </message>
</context>
<context>
    <name>Orphans</name>
    <message>
        <source>Revoked tokens have left these resources behind. Hand them over, or purge them.</source>
        <translation>Widerrufene Tokens haben diese Objekte hinterlassen. Übergeben oder löschen Sie sie.</translation>
    </message>
    <message>
        <source>Orphans</source>
        <translation>Verwaistes</translation>
    </message>
    <message>
        <source>Orphans of %1</source>
        <translation>Verwaistes von %1</translation>
    </message>
    <message>
        <source>being purged</source>
        <translation>wird gelöscht</translation>
    </message>
    <message>
        <source>being handed over</source>
        <translation>wird übergeben</translation>
    </message>
    <message>
        <source>resources: %1, revoked %2</source>
        <translation>Objekte: %1, widerrufen %2</translation>
    </message>
</context>
<context>
    <name>OverviewEvents</name>
    <message>
        <source>Latest events</source>
        <translation>Die letzten Ereignisse</translation>
    </message>
    <message>
        <source>Nothing has happened yet.</source>
        <translation>Noch ist nichts geschehen.</translation>
    </message>
</context>
<context>
    <name>OverviewFigures</name>
    <message>
        <source>Acknowledged per second, last minute</source>
        <translation>Bestätigt je Sekunde, letzte Minute</translation>
    </message>
    <message>
        <source>Acknowledged</source>
        <translation>Bestätigt</translation>
    </message>
    <message>
        <source>/s</source>
        <translation>/s</translation>
    </message>
    <message>
        <source>p99 latency in ms, last minute</source>
        <translation>p99 der Latenz in ms, letzte Minute</translation>
    </message>
    <message>
        <source>p50 %1</source>
        <translation>p50 %1</translation>
    </message>
    <message>
        <source>Latency, p99</source>
        <translation>Latenz, p99</translation>
    </message>
    <message>
        <source>Worst lag in entries, last minute</source>
        <translation>Größter Rückstand in Einträgen, letzte Minute</translation>
    </message>
    <message>
        <source>Worst lag</source>
        <translation>Größter Rückstand</translation>
    </message>
    <message>
        <source>entry</source>
        <translation>Eintrag</translation>
    </message>
    <message>
        <source>entries</source>
        <translation>Einträge</translation>
    </message>
    <message>
        <source>Worst clock error in ms, last minute</source>
        <translation>Größter Uhrenfehler in ms, letzte Minute</translation>
    </message>
    <message>
        <source>Worst clock error</source>
        <translation>Größter Uhrenfehler</translation>
    </message>
</context>
<context>
    <name>OverviewPage</name>
    <message>
        <source>Overview</source>
        <translation>Überblick</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Alle</translation>
    </message>
    <message>
        <source>All events, on the timeline</source>
        <translation>Alle Ereignisse, auf der Zeitachse</translation>
    </message>
    <message>
        <source>All messages</source>
        <translation>Alle Nachrichten</translation>
    </message>
    <message>
        <source>Send a message</source>
        <translation>Eine Nachricht senden</translation>
    </message>
    <message>
        <source>Is the cluster healthy?</source>
        <translation>Ist der Cluster in Ordnung?</translation>
    </message>
    <message>
        <source>Is the work being done?</source>
        <translation>Wird die Arbeit erledigt?</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>only those that this token may read</source>
        <translation>nur die, die dieses Token lesen darf</translation>
    </message>
    <message>
        <source>Latest messages</source>
        <translation>Letzte Nachrichten</translation>
    </message>
</context>
<context>
    <name>OwnerView</name>
    <message>
        <source>The token is revoked. This monitor uses it, and is disconnected as well.</source>
        <translation>Das Token wird widerrufen. Dieser Monitor benutzt es und wird ebenfalls getrennt.</translation>
    </message>
    <message>
        <source>The token is revoked, and its requests are refused from now on.</source>
        <translation>Das Token wird widerrufen, und seine Anfragen werden ab jetzt abgelehnt.</translation>
    </message>
    <message>
        <source>What the revoked token “%1” left behind</source>
        <translation>Was das widerrufene Token „%1“ hinterlassen hat</translation>
    </message>
    <message>
        <source>The token “%1”</source>
        <translation>Das Token „%1“</translation>
    </message>
    <message>
        <source>All tokens</source>
        <translation>Alle Tokens</translation>
    </message>
    <message>
        <source>The purge has begun.</source>
        <translation>Das Löschen hat begonnen.</translation>
    </message>
    <message>
        <source>The handover has begun.</source>
        <translation>Die Übergabe hat begonnen.</translation>
    </message>
    <message>
        <source>Usage and limits</source>
        <translation>Nutzung und Limits</translation>
    </message>
    <message>
        <source>What it owns (at most %1 queues and endpoints)</source>
        <translation>Was es besitzt (höchstens %1 Warteschlangen und Endpunkte)</translation>
    </message>
    <message>
        <source>What it owns</source>
        <translation>Was es besitzt</translation>
    </message>
    <message>
        <source>Another token</source>
        <translation>Anderes Token</translation>
    </message>
    <message>
        <source>Hand over…</source>
        <translation>Übergeben…</translation>
    </message>
    <message>
        <source>Revoke and hand over…</source>
        <translation>Widerrufen und übergeben…</translation>
    </message>
    <message>
        <source>Hand all that “%1” owns over to “%2”?</source>
        <translation>Allen Besitz von „%1“ an „%2“ übergeben?</translation>
    </message>
    <message>
        <source>Schedules and endpoints keep working only if the new owner has the rights to their messages.</source>
        <translation>Zeitpläne und Endpunkte laufen nur weiter, wenn der neue Besitzer die Rechte an ihren Nachrichten hat.</translation>
    </message>
    <message>
        <source>Hand it over</source>
        <translation>Übergeben</translation>
    </message>
    <message>
        <source>Purge…</source>
        <translation>Löschen…</translation>
    </message>
    <message>
        <source>Revoke and purge…</source>
        <translation>Widerrufen und löschen…</translation>
    </message>
    <message>
        <source>The messages to %1 are removed too, no matter who sent them.</source>
        <translation>Auch die Nachrichten an %1 werden entfernt, egal wer sie gesendet hat.</translation>
    </message>
    <message>
        <source>No messages are removed.</source>
        <translation>Es werden keine Nachrichten entfernt.</translation>
    </message>
    <message>
        <source>The messages to %1 are kept, because others have rights to them.</source>
        <translation>Die Nachrichten an %1 bleiben, weil andere Rechte daran haben.</translation>
    </message>
    <message>
        <source>Remove all that “%1” owns?</source>
        <translation>Allen Besitz von „%1“ entfernen?</translation>
    </message>
    <message>
        <source>Its resources are removed, except those that others use.</source>
        <translation>Sein Besitz wird entfernt, außer dem, was andere benutzen.</translation>
    </message>
    <message>
        <source>This cannot be undone.</source>
        <translation>Das lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>Remove it all</source>
        <translation>Alles entfernen</translation>
    </message>
</context>
<context>
    <name>Pages</name>
    <message>
        <source>Overview</source>
        <translation>Überblick</translation>
    </message>
    <message>
        <source>Leader, votes and logs, live and replayed</source>
        <translation>Leader, Stimmen und Logs, live und als Wiederholung</translation>
    </message>
    <message>
        <source>Raft</source>
        <translation>Raft</translation>
    </message>
    <message>
        <source>Read, search and export the log</source>
        <translation>Das Log lesen, durchsuchen und exportieren</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Send, templates, import, load</source>
        <translation>Senden, Vorlagen, Import, Last</translation>
    </message>
    <message>
        <source>Publish</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>Throughput, latency, lag and clocks over time</source>
        <translation>Durchsatz, Latenz, Rückstand und Uhren im Verlauf</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>Clocks</source>
        <translation>Uhren</translation>
    </message>
    <message>
        <source>Ordering</source>
        <translation>Reihenfolge</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Every metric of every node</source>
        <translation>Jeder Messwert jedes Knotens</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Appearance, behaviour, profiles</source>
        <translation>Aussehen, Verhalten, Profile</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>Messages that wait for delivery</source>
        <translation>Nachrichten, die auf ihre Auslieferung warten</translation>
    </message>
    <message>
        <source>Inject faults and check the result</source>
        <translation>Fehler einspeisen und das Ergebnis prüfen</translation>
    </message>
    <message>
        <source>Queues and inboxes, and what waits in them</source>
        <translation>Warteschlangen und Posteingänge, und was in ihnen wartet</translation>
    </message>
    <message>
        <source>Tokens, and what each of them allows</source>
        <translation>Token, und was jedes erlaubt</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>Zugang</translation>
    </message>
    <message>
        <source>Work</source>
        <translation>Arbeit</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Administration</source>
        <translation>Verwaltung</translation>
    </message>
    <message>
        <source>Is the cluster healthy, and is the work being done</source>
        <translation>Ist der Cluster in Ordnung, und wird die Arbeit erledigt</translation>
    </message>
    <message>
        <source>Queues</source>
        <translation>Warteschlangen</translation>
    </message>
    <message>
        <source>How well the clocks of the nodes agree</source>
        <translation>Wie gut die Uhren der Knoten übereinstimmen</translation>
    </message>
    <message>
        <source>Retention, backup and disk space</source>
        <translation>Aufbewahrung, Sicherung und Plattenplatz</translation>
    </message>
    <message>
        <source>Storage</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>The last value of each topic, and the connected clients</source>
        <translation>Der letzte Wert jedes Topics, und die verbundenen Clients</translation>
    </message>
    <message>
        <source>Topics</source>
        <translation>Topics</translation>
    </message>
    <message>
        <source>Hooks and endpoints: refusals, attempts, replay</source>
        <translation>Hooks und Endpunkte: Abweisungen, Versuche, Wiederholung</translation>
    </message>
    <message>
        <source>Webhooks</source>
        <translation>Webhooks</translation>
    </message>
    <message>
        <source>Internals</source>
        <translation>Interna</translation>
    </message>
    <message>
        <source>Node health, the leader, and how many nodes may fail</source>
        <translation>Zustand der Knoten, der Leader, und wie viele ausfallen dürfen</translation>
    </message>
</context>
<context>
    <name>PastCharts</name>
    <message>
        <source>The nodes have no metrics for this period.</source>
        <translation>Die Knoten haben für diesen Zeitraum keine Messwerte.</translation>
    </message>
    <message>
        <source>%1 in 10 s</source>
        <translation>%1 in 10 s</translation>
    </message>
    <message>
        <source>%1 in a minute</source>
        <translation>%1 pro Minute</translation>
    </message>
    <message>
        <source>%1 in 10 minutes</source>
        <translation>%1 in 10 Minuten</translation>
    </message>
    <message>
        <source>%1 in an hour</source>
        <translation>%1 pro Stunde</translation>
    </message>
    <message>
        <source>15 min</source>
        <translation>15 min</translation>
    </message>
    <message>
        <source>3 h</source>
        <translation>3 h</translation>
    </message>
    <message>
        <source>Day</source>
        <translation>Tag</translation>
    </message>
    <message>
        <source>Week</source>
        <translation>Woche</translation>
    </message>
    <message>
        <source>Time range of the charts</source>
        <translation>Zeitraum der Diagramme</translation>
    </message>
</context>
<context>
    <name>PastPanel</name>
    <message>
        <source>What has gone wrong since %1</source>
        <translation>Was seit %1 schiefgegangen ist</translation>
    </message>
    <message>
        <source>Nothing else has gone wrong since %1</source>
        <translation>Sonst ist seit %1 nichts schiefgegangen</translation>
    </message>
    <message>
        <source>Nothing has gone wrong since %1</source>
        <translation>Seit %1 ist nichts schiefgegangen</translation>
    </message>
    <message>
        <source>Show fewer</source>
        <translation>Weniger zeigen</translation>
    </message>
    <message>
        <source>Show %1 more</source>
        <translation>%1 weitere zeigen</translation>
    </message>
    <message>
        <source>Only what is new</source>
        <translation>Nur Neues</translation>
    </message>
    <message>
        <source>The whole week</source>
        <translation>Die ganze Woche</translation>
    </message>
    <message>
        <source>Mark as seen</source>
        <translation>Als gesehen markieren</translation>
    </message>
    <message>
        <source>%1, ongoing</source>
        <translation>%1, dauert an</translation>
    </message>
    <message>
        <source>%1, for %2</source>
        <translation>%1, für %2</translation>
    </message>
    <message>
        <source>There are %1 more. The command dsmsg status --since 7d lists them all.</source>
        <translation>Es gibt %1 weitere. Der Befehl dsmsg status --since 7d listet alle auf.</translation>
    </message>
</context>
<context>
    <name>PayloadTemplate</name>
    <message>
        <source>the closing }} is missing; for two literal braces, write \{{</source>
        <translation>die schließenden }} fehlen; zwei Klammern, die keine Variable sind, schreibt man \{{</translation>
    </message>
    <message>
        <source>there is no variable &apos;%1&apos;; known are %2</source>
        <translation>eine Variable „%1“ gibt es nicht; bekannt sind %2</translation>
    </message>
    <message>
        <source>&apos;%1&apos; takes nothing after its name</source>
        <translation>nach „%1“ darf nichts stehen</translation>
    </message>
    <message>
        <source>&apos;random&apos; takes two whole numbers, the smaller first: {{random 1 100}}</source>
        <translation>„random“ braucht zwei ganze Zahlen, die kleinere zuerst: {{random 1 100}}</translation>
    </message>
    <message>
        <source>&apos;pick&apos; takes what to choose from: {{pick a|b|c}}</source>
        <translation>„pick“ braucht etwas zur Auswahl: {{pick a|b|c}}</translation>
    </message>
    <message>
        <source>&apos;fill&apos; takes how many letters, 1 to %1: {{fill 64}}</source>
        <translation>„fill“ braucht eine Anzahl Buchstaben, 1 bis %1: {{fill 64}}</translation>
    </message>
    <message>
        <source>the message&apos;s number, from 1</source>
        <translation>die Nummer der Nachricht, von 1 an</translation>
    </message>
    <message>
        <source>a new UUID</source>
        <translation>eine neue UUID</translation>
    </message>
    <message>
        <source>the time, in seconds since 1970</source>
        <translation>die Zeit, in Sekunden seit 1970</translation>
    </message>
    <message>
        <source>the time, in ISO 8601</source>
        <translation>die Zeit, nach ISO 8601</translation>
    </message>
    <message>
        <source>a whole number from 1 to 100</source>
        <translation>eine ganze Zahl von 1 bis 100</translation>
    </message>
    <message>
        <source>one of these</source>
        <translation>eines davon</translation>
    </message>
    <message>
        <source>64 letters</source>
        <translation>64 Buchstaben</translation>
    </message>
</context>
<context>
    <name>PayloadView</name>
    <message>
        <source>Pretty</source>
        <translation>Lesbar</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>Raw</source>
        <translation>Roh</translation>
    </message>
    <message>
        <source>Hex</source>
        <translation>Hex</translation>
    </message>
    <message>
        <source>View of the payload</source>
        <translation>Ansicht des Inhalts</translation>
    </message>
    <message>
        <source>Copy the payload in this form, all of it</source>
        <translation>Den ganzen Inhalt in dieser Form kopieren</translation>
    </message>
    <message>
        <source>Payload</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Only the beginning is shown. Copying includes the whole payload.</source>
        <translation>Zu sehen ist nur der Anfang. Kopiert wird der ganze Inhalt.</translation>
    </message>
</context>
<context>
    <name>PeerDrawer</name>
    <message>
        <source>They can reach each other.</source>
        <translation>Sie erreichen einander.</translation>
    </message>
    <message>
        <source>%1 and %2 cannot reach each other.</source>
        <translation>%1 und %2 erreichen einander nicht.</translation>
    </message>
    <message>
        <source>%1 hears from %2, but not the other way round.</source>
        <translation>%1 hört von %2, aber nicht umgekehrt.</translation>
    </message>
    <message>
        <source>%1 does not hear from %2, but the other direction works.</source>
        <translation>%1 hört nichts von %2, aber die Gegenrichtung funktioniert.</translation>
    </message>
    <message>
        <source>What %1 sees</source>
        <translation>Was %1 sieht</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>ja</translation>
    </message>
    <message>
        <source>no</source>
        <translation>nein</translation>
    </message>
    <message>
        <source>Last heard</source>
        <translation>Zuletzt gehört</translation>
    </message>
    <message>
        <source>Round trip</source>
        <translation>Umlauf</translation>
    </message>
    <message>
        <source>Clock offset</source>
        <translation>Uhrversatz</translation>
    </message>
    <message>
        <source>Its clock minus that of %1</source>
        <translation>Seine Uhr minus die von %1</translation>
    </message>
    <message>
        <source>Delay of the clock exchange</source>
        <translation>Verzögerung des Uhrenvergleichs</translation>
    </message>
    <message>
        <source>no, a learner</source>
        <translation>nein, ein Learner</translation>
    </message>
    <message>
        <source>known to the leader only</source>
        <translation>nur dem Leader bekannt</translation>
    </message>
    <message>
        <source>Replication</source>
        <translation>Replikation</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>The last entry it is known to have (match), and the next to be sent</source>
        <translation>Der letzte Eintrag, den er sicher hat (match), und der nächste, der geschickt wird</translation>
    </message>
    <message>
        <source>Last response</source>
        <translation>Letzte Antwort</translation>
    </message>
    <message>
        <source>Show this node</source>
        <translation>Diesen Knoten zeigen</translation>
    </message>
    <message>
        <source>Other direction</source>
        <translation>Andere Richtung</translation>
    </message>
    <message>
        <source>Reachable</source>
        <translation>Erreichbar</translation>
    </message>
    <message>
        <source>Is a voter</source>
        <translation>Stimmberechtigt</translation>
    </message>
    <message>
        <source>Last entry it has, next to send</source>
        <translation>Letzter Eintrag, nächster</translation>
    </message>
    <message>
        <source>Missing entries</source>
        <translation>Fehlende Einträge</translation>
    </message>
    <message>
        <source>Sent, not yet confirmed</source>
        <translation>Gesendet, unbestätigt</translation>
    </message>
</context>
<context>
    <name>PeerRow</name>
    <message>
        <source>never seen</source>
        <translation>nie gesehen</translation>
    </message>
    <message>
        <source>Link to %1: %2, %3</source>
        <translation>Leitung zu %1: %2, %3</translation>
    </message>
    <message>
        <source>heard</source>
        <translation>gehört</translation>
    </message>
    <message>
        <source>not heard</source>
        <translation>nicht gehört</translation>
    </message>
    <message>
        <source>%1 (learner)</source>
        <translation>%1 (Learner)</translation>
    </message>
    <message>
        <source>silent for %1</source>
        <translation>still seit %1</translation>
    </message>
    <message>
        <source>lag %1, round trip %2</source>
        <translation>Rückstand %1, Umlauf %2</translation>
    </message>
</context>
<context>
    <name>PlaceChip</name>
    <message>
        <source>After</source>
        <translation>Nach</translation>
    </message>
    <message>
        <source>In the log: %1 to %2</source>
        <translation>Im Log: %1 bis %2</translation>
    </message>
    <message>
        <source>Delivery seq</source>
        <translation>Auslieferungsnummer</translation>
    </message>
    <message>
        <source>Seq</source>
        <translation>Nr.</translation>
    </message>
    <message>
        <source>Only after it</source>
        <translation>Nur danach</translation>
    </message>
    <message>
        <source>Go there</source>
        <translation>Dorthin</translation>
    </message>
    <message>
        <source>Page</source>
        <translation>Seite</translation>
    </message>
    <message>
        <source>Order and position</source>
        <translation>Reihenfolge und Position</translation>
    </message>
    <message>
        <source>Order</source>
        <translation>Reihenfolge</translation>
    </message>
    <message>
        <source>Messages per request</source>
        <translation>Nachrichten je Anfrage</translation>
    </message>
    <message>
        <source>By time</source>
        <translation>Nach Zeit</translation>
    </message>
    <message>
        <source>As committed</source>
        <translation>Wie festgeschrieben</translation>
    </message>
</context>
<context>
    <name>PlaygroundBar</name>
    <message>
        <source>Things to try</source>
        <translation>Zum Ausprobieren</translation>
    </message>
    <message>
        <source>The example is running. Its names begin with “example”.</source>
        <translation>Das Beispiel läuft. Seine Namen beginnen mit „example“.</translation>
    </message>
    <message>
        <source>These nodes are yours to try out.</source>
        <translation>Diese Knoten sind zum Ausprobieren da.</translation>
    </message>
    <message>
        <source>Stop the example</source>
        <translation>Beispiel anhalten</translation>
    </message>
    <message>
        <source>Run the example</source>
        <translation>Beispiel starten</translation>
    </message>
    <message>
        <source>Shows queues, webhooks and MQTT devices in action</source>
        <translation>Zeigt Warteschlangen, Webhooks und MQTT-Geräte im Betrieb</translation>
    </message>
    <message>
        <source>Take the tour</source>
        <translation>Rundgang machen</translation>
    </message>
    <message>
        <source>Break it</source>
        <translation>Stören</translation>
    </message>
    <message>
        <source>Makes the leader fail under load, and checks that no message is lost</source>
        <translation>Lässt den Leader unter Last ausfallen und prüft, dass keine Nachricht verloren geht</translation>
    </message>
    <message>
        <source>Hide this bar</source>
        <translation>Diese Leiste ausblenden</translation>
    </message>
</context>
<context>
    <name>Possessions</name>
    <message>
        <source>Queues</source>
        <translation>Warteschlangen</translation>
    </message>
    <message>
        <source>Schedules</source>
        <translation>Zeitpläne</translation>
    </message>
    <message>
        <source>Endpoints</source>
        <translation>Endpunkte</translation>
    </message>
    <message>
        <source>Inboxes</source>
        <translation>Posteingänge</translation>
    </message>
    <message>
        <source>Inbox filters</source>
        <translation>Filter von Posteingängen</translation>
    </message>
    <message>
        <source>Bridges</source>
        <translation>Brücken</translation>
    </message>
    <message>
        <source>MQTT sessions</source>
        <translation>MQTT-Sitzungen</translation>
    </message>
    <message>
        <source>MQTT subscriptions</source>
        <translation>MQTT-Abos</translation>
    </message>
    <message>
        <source>Retained topics</source>
        <translation>Retained-Topics</translation>
    </message>
    <message>
        <source>Nothing.</source>
        <translation>Nichts.</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
</context>
<context>
    <name>ProfilePicker</name>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>Nicht verbunden</translation>
    </message>
    <message>
        <source>Connect to another cluster…</source>
        <translation>Mit einem anderen Cluster verbinden …</translation>
    </message>
    <message>
        <source>Save this one as a profile…</source>
        <translation>Diesen als Profil speichern …</translation>
    </message>
    <message>
        <source>Disconnect</source>
        <translation>Trennen</translation>
    </message>
    <message>
        <source>Stop the example</source>
        <translation>Beispiel anhalten</translation>
    </message>
    <message>
        <source>Run the example</source>
        <translation>Beispiel starten</translation>
    </message>
</context>
<context>
    <name>ProfilesPanel</name>
    <message>
        <source>Profiles</source>
        <translation>Profile</translation>
    </message>
    <message>
        <source>No profiles yet. Give a cluster a name and a colour when you connect, and it is saved here.</source>
        <translation>Noch keine Profile. Geben Sie einem Cluster beim Verbinden Namen und Farbe, dann wird er hier gespeichert.</translation>
    </message>
    <message>
        <source>%1 (connected)</source>
        <translation>%1 (verbunden)</translation>
    </message>
    <message>
        <source>%1, last used %2</source>
        <translation>%1, zuletzt benutzt %2</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>Verbinden</translation>
    </message>
    <message>
        <source>Connect to %1</source>
        <translation>Mit %1 verbinden</translation>
    </message>
    <message>
        <source>Change %1</source>
        <translation>%1 ändern</translation>
    </message>
    <message>
        <source>Connect to a cluster…</source>
        <translation>Mit einem Cluster verbinden …</translation>
    </message>
    <message>
        <source>Named clusters, including the profiles of dsmsg</source>
        <translation>Benannte Cluster, auch die Profile von dsmsg</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>Neu laden</translation>
    </message>
</context>
<context>
    <name>ProgressLine</name>
    <message>
        <source>Progress</source>
        <translation>Fortschritt</translation>
    </message>
</context>
<context>
    <name>PublishPage</name>
    <message>
        <source>Send one message, import a file of messages, or generate load.</source>
        <translation>Eine Nachricht senden, eine Datei mit Nachrichten importieren oder Last erzeugen.</translation>
    </message>
    <message>
        <source>Publish</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>Templates</source>
        <translation>Vorlagen</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Import</translation>
    </message>
    <message>
        <source>Load</source>
        <translation>Last</translation>
    </message>
    <message>
        <source>Send the message</source>
        <translation>Nachricht senden</translation>
    </message>
    <message>
        <source>Ctrl+Enter</source>
        <translation>Strg+Enter</translation>
    </message>
    <message>
        <source>Write JSON or text</source>
        <translation>JSON oder Text schreiben</translation>
    </message>
    <message>
        <source>Import messages from a file</source>
        <translation>Nachrichten aus einer Datei importieren</translation>
    </message>
    <message>
        <source>Generate load</source>
        <translation>Last erzeugen</translation>
    </message>
    <message>
        <source>Stop the load</source>
        <translation>Last anhalten</translation>
    </message>
    <message>
        <source>Panel on the right</source>
        <translation>Bereich rechts</translation>
    </message>
    <message>
        <source>This token may not send</source>
        <translation>Dieses Token darf nicht senden</translation>
    </message>
</context>
<context>
    <name>PublishPopover</name>
    <message>
        <source>A topic cannot contain + or #.</source>
        <translation>Ein Topic darf weder + noch # enthalten.</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>Topic</translation>
    </message>
    <message>
        <source>An empty text deletes the retained value.</source>
        <translation>Ein leerer Text löscht den Retained-Wert.</translation>
    </message>
    <message>
        <source>Subscribers get this text as it is.</source>
        <translation>Abonnenten erhalten diesen Text unverändert.</translation>
    </message>
    <message>
        <source>Text to publish</source>
        <translation>Zu sendender Text</translation>
    </message>
    <message>
        <source>Quality of service</source>
        <translation>Dienstgüte</translation>
    </message>
    <message>
        <source>Retain</source>
        <translation>Retain</translation>
    </message>
    <message>
        <source>These nodes run an earlier version, so the monitor cannot publish through them. Upgrade them.</source>
        <translation>Auf diesen Knoten läuft eine frühere Version, daher kann der Monitor nicht über sie senden. Aktualisieren Sie sie.</translation>
    </message>
    <message>
        <source>Published in %1.</source>
        <translation>In %1 gesendet.</translation>
    </message>
    <message>
        <source>Publish now</source>
        <translation>Jetzt senden</translation>
    </message>
</context>
<context>
    <name>PulseLegend</name>
    <message>
        <source>entries</source>
        <translation>Einträge</translation>
    </message>
    <message>
        <source>AppendEntries: the leader sends log entries. A larger dot stands for several.</source>
        <translation>AppendEntries: Der Leader schickt Log-Einträge. Ein größerer Punkt steht für mehrere.</translation>
    </message>
    <message>
        <source>A follower has the entries on its disk. Once a majority has them, they are committed.</source>
        <translation>Ein Follower hat die Einträge auf seiner Platte. Sobald eine Mehrheit sie hat, sind sie festgeschrieben.</translation>
    </message>
    <message>
        <source>heartbeat</source>
        <translation>Heartbeat</translation>
    </message>
    <message>
        <source>vote request</source>
        <translation>Stimmanfrage</translation>
    </message>
    <message>
        <source>RequestVote: a node whose timer ran out asks to lead the next term.</source>
        <translation>RequestVote: Ein Knoten, dessen Uhr ablief, will den nächsten Term führen.</translation>
    </message>
    <message>
        <source>vote</source>
        <translation>Stimme</translation>
    </message>
    <message>
        <source>A granted vote. Each node has one vote per term, and a majority elects the leader.</source>
        <translation>Eine abgegebene Stimme. Jeder Knoten hat eine je Term, und eine Mehrheit wählt den Leader.</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>abgelehnt</translation>
    </message>
    <message>
        <source>Entries that do not match the follower&apos;s log, or a refused vote.</source>
        <translation>Einträge, die nicht zum Log des Followers passen, oder eine verweigerte Stimme.</translation>
    </message>
    <message>
        <source>snapshot</source>
        <translation>Snapshot</translation>
    </message>
    <message>
        <source>What is shown between the nodes</source>
        <translation>Was zwischen den Knoten zu sehen ist</translation>
    </message>
    <message>
        <source>An empty AppendEntries: it shows that the leader is up, and restarts the election timers.</source>
        <translation>Ein leeres AppendEntries: Es zeigt, dass der Leader läuft, und startet die Wahluhren neu.</translation>
    </message>
    <message>
        <source>The whole state, for a follower that needs entries which the leader&apos;s log no longer has.</source>
        <translation>Der ganze Zustand, für einen Follower, der Einträge braucht, die das Log des Leaders nicht mehr hat.</translation>
    </message>
    <message>
        <source>stored</source>
        <translation>gespeichert</translation>
    </message>
</context>
<context>
    <name>QueueActivity</name>
    <message>
        <source>oldest job</source>
        <translation>ältester Auftrag</translation>
    </message>
    <message>
        <source>sent in total</source>
        <translation>insgesamt gesendet</translation>
    </message>
    <message>
        <source>done in total</source>
        <translation>insgesamt erledigt</translation>
    </message>
    <message>
        <source>retried in total</source>
        <translation>insgesamt wiederholt</translation>
    </message>
    <message>
        <source>died in total</source>
        <translation>insgesamt gestorben</translation>
    </message>
    <message>
        <source>failed in total</source>
        <translation>insgesamt gescheitert</translation>
    </message>
    <message>
        <source>To see the charts, your token also needs the right “read:%1”.</source>
        <translation>Für die Diagramme braucht Ihr Token auch das Recht „read:%1“.</translation>
    </message>
</context>
<context>
    <name>QueueHeader</name>
    <message numerus="yes">
        <source>Purge all %1 job(s) from this queue?</source>
        <translation>
            <numerusform>%1 Auftrag dieser Warteschlange verwerfen?</numerusform>
            <numerusform>Alle %1 Aufträge dieser Warteschlange verwerfen?</numerusform>
        </translation>
    </message>
    <message>
        <source>Purge the queue</source>
        <translation>Warteschlange leeren</translation>
    </message>
    <message>
        <source>All queues</source>
        <translation>Alle Warteschlangen</translation>
    </message>
    <message>
        <source>The queue is empty.</source>
        <translation>Die Warteschlange ist leer.</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>Angehalten</translation>
    </message>
    <message>
        <source>No worker</source>
        <translation>Kein Worker</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>Workers get no more jobs. They finish the jobs that they already have.</source>
        <translation>Worker bekommen keine weiteren Aufträge. Begonnene Aufträge erledigen sie noch.</translation>
    </message>
    <message>
        <source>Create this queue</source>
        <translation>Diese Warteschlange anlegen</translation>
    </message>
    <message>
        <source>Purge…</source>
        <translation>Leeren …</translation>
    </message>
    <message>
        <source>This discards the delayed, leased and dead jobs too, and any job that arrives before you confirm. No worker will get them. Their messages stay in the log and in the inbox.</source>
        <translation>Das verwirft auch die verzögerten, laufenden und toten Aufträge, und jeden, der vor Ihrer Bestätigung eintrifft. Kein Worker bekommt sie mehr. Ihre Nachrichten bleiben im Log und im Posteingang.</translation>
    </message>
    <message>
        <source>Find a job: id, reference, name, number</source>
        <translation>Auftrag suchen: ID, Referenz, Name, Nummer</translation>
    </message>
</context>
<context>
    <name>QueueLine</name>
    <message>
        <source>Inbox</source>
        <translation>Posteingang</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>Angehalten</translation>
    </message>
    <message>
        <source>No worker</source>
        <translation>Kein Worker</translation>
    </message>
</context>
<context>
    <name>QueuePast</name>
    <message>
        <source>Jobs</source>
        <translation>Aufträge</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>Gesendet</translation>
    </message>
    <message>
        <source>Retried</source>
        <translation>Wiederholt</translation>
    </message>
    <message>
        <source>Died or failed</source>
        <translation>Tot oder gescheitert</translation>
    </message>
</context>
<context>
    <name>QueueSettings</name>
    <message>
        <source>s</source>
        <translation>s</translation>
    </message>
    <message>
        <source>Enter numbers, separated by spaces.</source>
        <translation>Geben Sie Zahlen ein, durch Leerzeichen getrennt.</translation>
    </message>
    <message>
        <source>Backoff between attempts</source>
        <translation>Pausen zwischen Versuchen</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>The settings are saved.</source>
        <translation>Die Einstellungen sind gespeichert.</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>Versuche</translation>
    </message>
    <message>
        <source>After that, the job is dead. 0: no limit.</source>
        <translation>Danach ist der Auftrag tot. 0: keine Grenze.</translation>
    </message>
    <message>
        <source>Attempts per job</source>
        <translation>Versuche je Auftrag</translation>
    </message>
    <message>
        <source>The last value is repeated.</source>
        <translation>Der letzte Wert wird wiederholt.</translation>
    </message>
    <message>
        <source>A worker that is silent for this long loses its job.</source>
        <translation>Ein Worker, der sich so lange nicht meldet, verliert seinen Auftrag.</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>Frist</translation>
    </message>
    <message>
        <source>A dead job blocks later jobs with the same key</source>
        <translation>Ein toter Auftrag blockiert spätere mit demselben Schlüssel</translation>
    </message>
    <message>
        <source>For all workers together. 0 means no limit.</source>
        <translation>Für alle Worker zusammen. 0 heißt keine Grenze.</translation>
    </message>
    <message>
        <source>Limits</source>
        <translation>Grenzen</translation>
    </message>
    <message>
        <source>More jobs stay ready until a leased job is settled.</source>
        <translation>Weitere Aufträge bleiben bereit, bis ein laufender abgeschlossen ist.</translation>
    </message>
    <message>
        <source>Concurrent jobs</source>
        <translation>Zugleich in Arbeit</translation>
    </message>
    <message>
        <source>At most this many jobs are handed out per period.</source>
        <translation>Höchstens so viele Aufträge werden je Zeitraum vergeben.</translation>
    </message>
    <message>
        <source>Jobs per period</source>
        <translation>Aufträge je Zeitraum</translation>
    </message>
    <message>
        <source>The time window of the rate limit.</source>
        <translation>Das Zeitfenster des Ratenlimits.</translation>
    </message>
    <message>
        <source>Period</source>
        <translation>Zeitraum</translation>
    </message>
    <message>
        <source>After that, the attempt fails, even if its lease was extended.</source>
        <translation>Danach scheitert der Versuch, auch wenn seine Frist verlängert wurde.</translation>
    </message>
    <message>
        <source>Attempt timeout</source>
        <translation>Zeitlimit je Versuch</translation>
    </message>
    <message>
        <source>Only an administrator can set this. Dead jobs are kept.</source>
        <translation>Das kann nur ein Administrator einstellen. Tote Aufträge bleiben erhalten.</translation>
    </message>
    <message>
        <source>Done jobs</source>
        <translation>Erledigte Aufträge</translation>
    </message>
    <message>
        <source>Remove the messages of done and cancelled jobs, for all readers</source>
        <translation>Nachrichten erledigter und stornierter Aufträge für alle Leser entfernen</translation>
    </message>
    <message>
        <source>Includes jobs that are already done. 0: immediately.</source>
        <translation>Gilt auch für schon erledigte Aufträge. 0: sofort.</translation>
    </message>
    <message>
        <source>Keep them for</source>
        <translation>Behalten für</translation>
    </message>
</context>
<context>
    <name>QueueTabs</name>
    <message>
        <source>Views of the queue</source>
        <translation>Ansichten der Warteschlange</translation>
    </message>
    <message>
        <source>Activity</source>
        <translation>Aktivität</translation>
    </message>
    <message>
        <source>Schedules</source>
        <translation>Zeitpläne</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
</context>
<context>
    <name>QueueView</name>
    <message numerus="yes">
        <source>%1 job(s) wait(s) under this name, but no worker has ever asked for them.</source>
        <translation>
            <numerusform>%1 Auftrag wartet unter diesem Namen, aber kein Worker hat je danach gefragt.</numerusform>
            <numerusform>%1 Aufträge warten unter diesem Namen, aber kein Worker hat je danach gefragt.</numerusform>
        </translation>
    </message>
    <message>
        <source>No job waits under this name. These nodes run an earlier version, which does not say whether the queue exists.</source>
        <translation>Unter diesem Namen wartet kein Auftrag. Auf diesen Knoten läuft eine frühere Version, die nicht sagt, ob es die Warteschlange gibt.</translation>
    </message>
    <message>
        <source>The leader is still counting the jobs of this queue. The numbers are too low until then.</source>
        <translation>Der Leader zählt die Aufträge dieser Warteschlange noch. Bis dahin sind die Zahlen zu niedrig.</translation>
    </message>
    <message>
        <source>Show all queues</source>
        <translation>Alle Warteschlangen zeigen</translation>
    </message>
    <message>
        <source>No job waits under this name, and no worker has asked for it. Check the spelling: names are case-sensitive.</source>
        <translation>Unter diesem Namen wartet kein Auftrag, und kein Worker hat danach gefragt. Prüfen Sie die Schreibweise, auch Groß- und Kleinschreibung.</translation>
    </message>
    <message>
        <source>The queue “%1” does not exist</source>
        <translation>Die Warteschlange „%1“ gibt es nicht</translation>
    </message>
    <message>
        <source>No job has the id, reference, name or number “%1”. Arguments and payloads were not searched.</source>
        <translation>Kein Auftrag hat die ID, Referenz, Nummer oder den Namen „%1“. Argumente und Inhalte wurden nicht durchsucht.</translation>
    </message>
    <message>
        <source>Search the messages</source>
        <translation>Nachrichten durchsuchen</translation>
    </message>
    <message>
        <source>Show all names</source>
        <translation>Alle Namen zeigen</translation>
    </message>
    <message>
        <source>The lists show only the jobs named “%1”.</source>
        <translation>Die Listen zeigen nur die Aufträge namens „%1“.</translation>
    </message>
</context>
<context>
    <name>QueuesPage</name>
    <message>
        <source>Queues</source>
        <translation>Warteschlangen</translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s) discarded.</source>
        <translation>
            <numerusform>%1 Auftrag verworfen.</numerusform>
            <numerusform>%1 Aufträge verworfen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s) revived.</source>
        <translation>
            <numerusform>%1 Auftrag wiederbelebt.</numerusform>
            <numerusform>%1 Aufträge wiederbelebt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>%1 of %2 jobs are discarded.</source>
        <translation>%1 von %2 Aufträgen sind verworfen.</translation>
    </message>
    <message>
        <source>%1 of %2 jobs are revived.</source>
        <translation>%1 von %2 Aufträgen sind wiederbelebt.</translation>
    </message>
    <message>
        <source>The others were no longer dead, or you stopped the action.</source>
        <translation>Die übrigen waren nicht mehr tot, oder Sie haben abgebrochen.</translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s) due now.</source>
        <translation>
            <numerusform>%1 Auftrag ist jetzt fällig.</numerusform>
            <numerusform>%1 Aufträge sind jetzt fällig.</numerusform>
        </translation>
    </message>
    <message>
        <source>The others no longer awaited a retry, or you stopped the action.</source>
        <translation>Die übrigen warteten nicht mehr auf einen Versuch, oder Sie haben abgebrochen.</translation>
    </message>
    <message>
        <source>%1 of %2 jobs are due.</source>
        <translation>%1 von %2 Aufträgen sind fällig.</translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s) will run again.</source>
        <translation>
            <numerusform>%1 Auftrag wird erneut ausgeführt.</numerusform>
            <numerusform>%1 Aufträge werden erneut ausgeführt.</numerusform>
        </translation>
    </message>
    <message>
        <source>The others were no longer failed, or you stopped the action.</source>
        <translation>Die übrigen galten nicht mehr als gescheitert, oder Sie haben abgebrochen.</translation>
    </message>
    <message>
        <source>%1 of %2 jobs will run again.</source>
        <translation>%1 von %2 Aufträgen werden erneut ausgeführt.</translation>
    </message>
</context>
<context>
    <name>QuickSend</name>
    <message>
        <source>Recipient</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>Sends the message to the leader; so does Enter in the message field</source>
        <translation>Sendet die Nachricht an den Leader; ebenso die Eingabetaste im Nachrichtenfeld</translation>
    </message>
    <message>
        <source>The receipt shows which disks hold the message.</source>
        <translation>Die Quittung sagt, welche Platten die Nachricht haben.</translation>
    </message>
    <message>
        <source>Too long for this field. Send it from the Publish page.</source>
        <translation>Zu lang für dieses Feld. Verwenden Sie die Seite „Senden“.</translation>
    </message>
</context>
<context>
    <name>QuorumRisk</name>
    <message>
        <source>%1 of %2 nodes would remain (%3); %4 are needed. The cluster keeps working.</source>
        <translation>%1 von %2 Knoten blieben übrig (%3); %4 werden gebraucht. Der Cluster arbeitet weiter.</translation>
    </message>
    <message>
        <source>None of %1 nodes would remain. %2</source>
        <translation>Keiner von %1 Knoten bliebe übrig. %2</translation>
    </message>
    <message>
        <source>Only %1 of %2 nodes would still talk to each other (%3), and %4 are needed. %5</source>
        <translation>Nur %1 von %2 Knoten könnten noch miteinander sprechen (%3), und %4 werden gebraucht. %5</translation>
    </message>
    <message>
        <source>No message can be stored until the fault ends. Acknowledged messages are kept.</source>
        <translation>Bis der Fehler endet, kann keine Nachricht gespeichert werden. Bestätigte Nachrichten bleiben erhalten.</translation>
    </message>
</context>
<context>
    <name>RaftPage</name>
    <message>
        <source>The monitor is not connected to %1, so it cannot show more about this node.</source>
        <translation>Der Monitor ist nicht mit %1 verbunden und kann daher nicht mehr über diesen Knoten zeigen.</translation>
    </message>
    <message>
        <source>Raft</source>
        <translation>Raft</translation>
    </message>
    <message>
        <source>What the words mean</source>
        <translation>Was die Wörter bedeuten</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Öffnen</translation>
    </message>
    <message>
        <source>Replay a recording from a file</source>
        <translation>Eine Aufzeichnung aus einer Datei abspielen</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Write the last ten minutes to a file</source>
        <translation>Die letzten zehn Minuten in eine Datei schreiben</translation>
    </message>
    <message>
        <source>Recordings (*.jsonl)</source>
        <translation>Aufzeichnungen (*.jsonl)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>No data yet</source>
        <translation>Noch keine Daten</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Logs</translation>
    </message>
    <message>
        <source>newest entries on the right</source>
        <translation>neueste Einträge rechts</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>Was geschah</translation>
    </message>
    <message>
        <source>up to the shown moment</source>
        <translation>bis zum gezeigten Moment</translation>
    </message>
    <message>
        <source>The cluster is idle. Heartbeats and timers are shown again when something happens, or when you point here.</source>
        <translation>Der Cluster ist untätig. Heartbeats und Wahluhren erscheinen wieder, sobald etwas geschieht oder Sie hierher zeigen.</translation>
    </message>
    <message>
        <source>Open a Raft recording</source>
        <translation>Raft-Aufzeichnung öffnen</translation>
    </message>
    <message>
        <source>Save the Raft recording</source>
        <translation>Raft-Aufzeichnung speichern</translation>
    </message>
    <message>
        <source>A node is shown as soon as its event stream has begun.</source>
        <translation>Ein Knoten wird gezeigt, sobald sein Ereignisstrom begonnen hat.</translation>
    </message>
</context>
<context>
    <name>Rail</name>
    <message>
        <source>Pages</source>
        <translation>Seiten</translation>
    </message>
    <message>
        <source>dsmsg</source>
        <translation>dsmsg</translation>
    </message>
</context>
<context>
    <name>RailItem</name>
    <message>
        <source>%1  %2</source>
        <translation>%1  %2</translation>
    </message>
</context>
<context>
    <name>ReasonRow</name>
    <message>
        <source>no reason was given</source>
        <translation>kein Grund genannt</translation>
    </message>
    <message>
        <source>last on %1</source>
        <translation>zuletzt am %1</translation>
    </message>
    <message>
        <source>next on %1</source>
        <translation>wieder am %1</translation>
    </message>
</context>
<context>
    <name>ReceiptCard</name>
    <message>
        <source>Sending</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>Wird gesendet …</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Message id %1</source>
        <translation>Nachrichten-Id %1</translation>
    </message>
    <message>
        <source>Copy the message id</source>
        <translation>Nachrichten-Id kopieren</translation>
    </message>
    <message>
        <source>Send again, same id</source>
        <translation>Noch einmal senden, selbe Id</translation>
    </message>
    <message>
        <source>Show #%1</source>
        <translation>#%1 zeigen</translation>
    </message>
</context>
<context>
    <name>ReceiptLine</name>
    <message>
        <source>Sending…</source>
        <translation>Wird gesendet …</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Send again, same id</source>
        <translation>Noch einmal senden, selbe Id</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Zeigen</translation>
    </message>
    <message>
        <source>Shows message #%1</source>
        <translation>Zeigt Nachricht #%1</translation>
    </message>
</context>
<context>
    <name>ReceiptText</name>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 is not the leader and redirected it to %2.</source>
        <translation>%1 ist nicht der Leader und hat sie an %2 umgeleitet.</translation>
    </message>
    <message>
        <source>on disk on %1</source>
        <translation>auf der Platte von %1</translation>
    </message>
    <message>
        <source>Term %1, index %2.</source>
        <translation>Term %1, Index %2.</translation>
    </message>
    <message>
        <source>duplicate of #%1, nothing new stored, %2</source>
        <translation>Duplikat von #%1, nichts Neues gespeichert, %2</translation>
    </message>
    <message>
        <source>Duplicate of #%1</source>
        <translation>Duplikat von #%1</translation>
    </message>
    <message>
        <source>To store another message, send it with a new id.</source>
        <translation>Um eine weitere Nachricht zu speichern, senden Sie sie mit neuer Id.</translation>
    </message>
    <message>
        <source>acknowledged before majority</source>
        <translation>vor der Mehrheit bestätigt</translation>
    </message>
    <message>
        <source>#%1 is acknowledged before majority</source>
        <translation>#%1 ist vor der Mehrheit bestätigt</translation>
    </message>
    <message>
        <source>The message is lost if that node fails before a majority has it. To prevent that, set &quot;Acknowledged by&quot; to &quot;a majority&apos;s disks&quot;.</source>
        <translation>Die Nachricht geht verloren, wenn dieser Knoten ausfällt, bevor eine Mehrheit sie hat. Um das zu verhindern, stellen Sie „Bestätigt von“ auf „den Platten einer Mehrheit“.</translation>
    </message>
    <message>
        <source>#%1 is stored</source>
        <translation>#%1 ist gespeichert</translation>
    </message>
    <message>
        <source>cancelled, may be stored</source>
        <translation>abgebrochen, vielleicht gespeichert</translation>
    </message>
    <message>
        <source>Cancelled; it may be stored</source>
        <translation>Abgebrochen; vielleicht ist sie gespeichert</translation>
    </message>
    <message>
        <source>#%1, committed, on fewer disks than asked for, %2</source>
        <translation>#%1, festgeschrieben, auf weniger Platten als verlangt, %2</translation>
    </message>
    <message>
        <source>#%1 is committed, on fewer disks than asked for</source>
        <translation>#%1 ist festgeschrieben, auf weniger Platten als verlangt</translation>
    </message>
    <message>
        <source>A majority holds it, so it will not be lost.</source>
        <translation>Eine Mehrheit hat sie, sie geht also nicht verloren.</translation>
    </message>
    <message>
        <source>Nothing to do; do not send it again.</source>
        <translation>Es ist nichts zu tun; senden Sie sie nicht noch einmal.</translation>
    </message>
    <message>
        <source>not stored: %1</source>
        <translation>nicht gespeichert: %1</translation>
    </message>
    <message>
        <source>Not stored</source>
        <translation>Nicht gespeichert</translation>
    </message>
    <message>
        <source>%1 Gave up after %2.</source>
        <translation>%1 Nach %2 aufgegeben.</translation>
    </message>
    <message>
        <source>Send it again when the cluster accepts messages.</source>
        <translation>Senden Sie sie noch einmal, wenn der Cluster Nachrichten annimmt.</translation>
    </message>
    <message>
        <source>may be stored: %1</source>
        <translation>vielleicht gespeichert: %1</translation>
    </message>
    <message>
        <source>It may be stored</source>
        <translation>Vielleicht ist sie gespeichert</translation>
    </message>
    <message>
        <source>%1 No definite answer within %2.</source>
        <translation>%1 Keine eindeutige Antwort innerhalb von %2.</translation>
    </message>
    <message>
        <source>refused: %1</source>
        <translation>abgelehnt: %1</translation>
    </message>
    <message>
        <source>Refused, not stored</source>
        <translation>Abgelehnt, nicht gespeichert</translation>
    </message>
    <message>
        <source>The cluster does not accept this message as it is. Change it, then send it.</source>
        <translation>So nimmt der Cluster diese Nachricht nicht an. Ändern Sie sie, und senden Sie sie dann.</translation>
    </message>
    <message>
        <source>it is not known on which disks</source>
        <translation>auf welchen Platten, ist nicht bekannt</translation>
    </message>
    <message>
        <source>The cluster already has a message with this id. Nothing was stored now, and the first payload is kept.</source>
        <translation>Der Cluster hat schon eine Nachricht mit dieser Id. Jetzt wurde nichts gespeichert, und der erste Inhalt bleibt.</translation>
    </message>
    <message>
        <source>No answer had come after %1.</source>
        <translation>Nach %1 war noch keine Antwort gekommen.</translation>
    </message>
    <message>
        <source>Send it again with the same id: the cluster stores each id only once.</source>
        <translation>Senden Sie sie mit derselben Id noch einmal: Der Cluster speichert jede Id nur einmal.</translation>
    </message>
</context>
<context>
    <name>RedirectNote</name>
    <message>
        <source>redirected</source>
        <translation>weitergeleitet</translation>
    </message>
</context>
<context>
    <name>RefusalList</name>
    <message>
        <source>Rotate the secret here, so that the hook and the source have the same one. Then have the source deliver the events again.</source>
        <translation>Erneuern Sie hier das Geheimnis, damit Hook und Quelle dasselbe haben. Lassen Sie die Quelle die Ereignisse dann erneut senden.</translation>
    </message>
    <message>
        <source>Have the source deliver the event again, if it does not do so by itself.</source>
        <translation>Lassen Sie die Quelle das Ereignis erneut senden, wenn sie es nicht von selbst tut.</translation>
    </message>
    <message>
        <source>the last 20 distinct refusals per node</source>
        <translation>die letzten 20 verschiedenen je Knoten</translation>
    </message>
    <message>
        <source>Refusals</source>
        <translation>Abweisungen</translation>
    </message>
    <message>
        <source>%1 ×</source>
        <translation>%1 ×</translation>
    </message>
    <message>
        <source>%1, from %2, at %3</source>
        <translation>%1, von %2, bei %3</translation>
    </message>
    <message>
        <source>What to do: %1</source>
        <translation>Was zu tun ist: %1</translation>
    </message>
    <message>
        <source>No request was refused</source>
        <translation>Keine Anfrage wurde abgewiesen</translation>
    </message>
</context>
<context>
    <name>ReplayForm</name>
    <message>
        <source>Send them again</source>
        <translation>Erneut senden</translation>
    </message>
    <message>
        <source>Replay the events of %1</source>
        <translation>Ereignisse von %1 wiederholen</translation>
    </message>
    <message>
        <source>Events that will be sent again: %1</source>
        <translation>Ereignisse, die erneut gesendet werden: %1</translation>
    </message>
    <message>
        <source>The failed events</source>
        <translation>Die fehlgeschlagenen Ereignisse</translation>
    </message>
    <message>
        <source>All events since a time</source>
        <translation>Alle Ereignisse seit einer Zeit</translation>
    </message>
    <message>
        <source>Which events</source>
        <translation>Welche Ereignisse</translation>
    </message>
    <message>
        <source>Dead events, and events that await a retry, are sent immediately. Their attempt counts start over.</source>
        <translation>Tote Ereignisse und solche, die auf einen neuen Versuch warten, werden sofort gesendet. Ihre Versuche zählen von vorn.</translation>
    </message>
    <message>
        <source>Delivered events are sent again too, if the cluster still has them. They keep their ids, so a receiver may skip them as duplicates.</source>
        <translation>Auch zugestellte Ereignisse werden erneut gesendet, wenn der Cluster sie noch hat. Sie behalten ihre Ids, ein Empfänger kann sie also als Duplikate übergehen.</translation>
    </message>
    <message>
        <source>Write a time such as 2027-03-28 14:30.</source>
        <translation>Schreiben Sie eine Zeit wie 2027-03-28 14:30.</translation>
    </message>
    <message>
        <source>When the event was sent to the cluster, in your time zone.</source>
        <translation>Wann das Ereignis in den Cluster kam, in Ihrer Zeitzone.</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Seit</translation>
    </message>
    <message>
        <source>any time</source>
        <translation>jederzeit</translation>
    </message>
    <message>
        <source>An hour ago</source>
        <translation>Vor einer Stunde</translation>
    </message>
    <message>
        <source>A day ago</source>
        <translation>Vor einem Tag</translation>
    </message>
    <message>
        <source>A week ago</source>
        <translation>Vor einer Woche</translation>
    </message>
</context>
<context>
    <name>RequestRow</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Noch einmal versuchen</translation>
    </message>
</context>
<context>
    <name>RightRow</name>
    <message>
        <source>all names</source>
        <translation>alle Namen</translation>
    </message>
    <message>
        <source>%1: names</source>
        <translation>%1: Namen</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>all topics</source>
        <translation>alle Topics</translation>
    </message>
</context>
<context>
    <name>RoomForm</name>
    <message>
        <source>Remove the storage limit?</source>
        <translation>Die Speichergrenze aufheben?</translation>
    </message>
    <message>
        <source>The cluster may then grow until its disks are full.</source>
        <translation>Der Cluster kann dann wachsen, bis seine Platten voll sind.</translation>
    </message>
    <message>
        <source>Set the room now</source>
        <translation>Raum jetzt setzen</translation>
    </message>
    <message>
        <source>Remove limit</source>
        <translation>Aufheben</translation>
    </message>
    <message>
        <source>This removes about %1 of the oldest messages now, mainly from %2.</source>
        <translation>Das entfernt jetzt etwa %1 der ältesten Nachrichten, vor allem von %2.</translation>
    </message>
    <message>
        <source>This removes nothing now.</source>
        <translation>Das entfernt jetzt nichts.</translation>
    </message>
    <message>
        <source>The leader is still counting, so these numbers are too low.</source>
        <translation>Der Leader zählt noch, daher sind diese Zahlen zu niedrig.</translation>
    </message>
    <message>
        <source>Messages that are still needed fill this room, so senders are refused.</source>
        <translation>Noch benötigte Nachrichten füllen diesen Raum, daher werden Absender abgelehnt.</translation>
    </message>
    <message>
        <source>The ids of removed messages are forgotten after a day, unless a rule keeps them.</source>
        <translation>Die IDs entfernter Nachrichten werden nach einem Tag vergessen, wenn keine Regel sie behält.</translation>
    </message>
    <message>
        <source>Set the room to %1?</source>
        <translation>Den Raum auf %1 setzen?</translation>
    </message>
    <message>
        <source>Room on each node</source>
        <translation>Raum auf jedem Knoten</translation>
    </message>
    <message>
        <source>Use a quarter of the smallest disk, and at least 1 MiB. An empty field means no limit.</source>
        <translation>Wählen Sie ein Viertel der kleinsten Platte, mindestens 1 MiB. Ein leeres Feld bedeutet keine Grenze.</translation>
    </message>
    <message>
        <source>Set the room…</source>
        <translation>Raum setzen…</translation>
    </message>
</context>
<context>
    <name>RoomPanel</name>
    <message>
        <source>The room needs release 1.2 on every node.</source>
        <translation>Der Raum braucht Version 1.2 auf jedem Knoten.</translation>
    </message>
    <message>
        <source>The leader is still counting, so these numbers are too low.</source>
        <translation>Der Leader zählt noch, daher sind diese Zahlen zu niedrig.</translation>
    </message>
    <message>
        <source>Room</source>
        <translation>Raum</translation>
    </message>
    <message>
        <source>Used</source>
        <translation>Belegt</translation>
    </message>
    <message>
        <source>The room is the cluster&apos;s storage quota. When it fills, the largest accounts (queues or topic branches) lose their oldest messages that nobody needs.</source>
        <translation>Der Raum ist das Speicherkontingent des Clusters. Wird er voll, verlieren die größten Konten (Warteschlangen oder Topic-Zweige) ihre ältesten Nachrichten, die niemand braucht.</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Refused accounts</source>
        <translation>Abgewiesene Konten</translation>
    </message>
    <message>
        <source>No room (storage quota) is set, so the cluster may grow until its disks are full.</source>
        <translation>Es ist kein Raum (Speicherkontingent) gesetzt, daher kann der Cluster wachsen, bis seine Platten voll sind.</translation>
    </message>
    <message>
        <source>Change the room…</source>
        <translation>Raum ändern…</translation>
    </message>
    <message>
        <source>Ids of removed messages</source>
        <translation>IDs entfernter Nachrichten</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
</context>
<context>
    <name>RotationForm</name>
    <message>
        <source>Rotate the secret</source>
        <translation>Geheimnis erneuern</translation>
    </message>
    <message>
        <source>Rotate the secret of %1</source>
        <translation>Geheimnis von %1 erneuern</translation>
    </message>
    <message>
        <source>The secret is rotated.</source>
        <translation>Das Geheimnis ist erneuert.</translation>
    </message>
    <message>
        <source>The hook accepts both secrets for a while. Enter the new one at the source before that time ends.</source>
        <translation>Der Hook nimmt eine Zeit lang beide Geheimnisse an. Geben Sie das neue bei der Quelle ein, bevor diese Zeit endet.</translation>
    </message>
    <message>
        <source>Requests are signed with both secrets for a while. Give the new one to the receiver before that time ends.</source>
        <translation>Anfragen werden eine Zeit lang mit beiden Geheimnissen signiert. Geben Sie dem Empfänger das neue, bevor diese Zeit endet.</translation>
    </message>
    <message>
        <source>The secret from before the last rotation still works. Another rotation invalidates it immediately.</source>
        <translation>Das Geheimnis von vor der letzten Erneuerung gilt noch. Eine weitere Erneuerung macht es sofort ungültig.</translation>
    </message>
    <message>
        <source>A request of this kind has only one signature. The receiver needs the new secret immediately.</source>
        <translation>Eine Anfrage dieser Art hat nur eine Signatur. Der Empfänger braucht das neue Geheimnis sofort.</translation>
    </message>
    <message>
        <source>Leave it empty to get a random one.</source>
        <translation>Leer lassen, um ein zufälliges zu bekommen.</translation>
    </message>
    <message>
        <source>Copy it from the webhook settings of the source.</source>
        <translation>Aus den Webhook-Einstellungen der Quelle kopieren.</translation>
    </message>
    <message>
        <source>New secret</source>
        <translation>Neues Geheimnis</translation>
    </message>
    <message>
        <source>The previous secret works</source>
        <translation>Das vorige Geheimnis gilt</translation>
    </message>
    <message>
        <source>for a day</source>
        <translation>einen Tag</translation>
    </message>
    <message>
        <source>for an hour</source>
        <translation>eine Stunde</translation>
    </message>
    <message>
        <source>for a week</source>
        <translation>eine Woche</translation>
    </message>
    <message>
        <source>no longer</source>
        <translation>nicht mehr</translation>
    </message>
</context>
<context>
    <name>RuleForm</name>
    <message>
        <source>The leader runs an earlier version, which cannot preview what the rule removes. Removed messages cannot be recovered.</source>
        <translation>Auf dem Leader läuft eine frühere Version, die nicht vorab zeigen kann, was die Regel entfernt. Entfernte Nachrichten lassen sich nicht zurückholen.</translation>
    </message>
    <message>
        <source>The rule removes no message now.</source>
        <translation>Die Regel entfernt jetzt keine Nachricht.</translation>
    </message>
    <message>
        <source>The cluster has too many messages to preview what the rule removes.</source>
        <translation>Der Cluster hat zu viele Nachrichten, um vorab zu zeigen, was die Regel entfernt.</translation>
    </message>
    <message>
        <source>at least %1</source>
        <translation>mindestens %1</translation>
    </message>
    <message>
        <source>Messages that the rule removes now: %1 (%2), received from %3 to %4. They cannot be recovered.</source>
        <translation>Nachrichten, die die Regel jetzt entfernt: %1 (%2), empfangen von %3 bis %4. Sie lassen sich nicht zurückholen.</translation>
    </message>
    <message>
        <source>To %1: %2</source>
        <translation>An %1: %2</translation>
    </message>
    <message>
        <source>It replaces the current rule.</source>
        <translation>Sie ersetzt die bisherige Regel.</translation>
    </message>
    <message>
        <source>Removal is delayed: %1</source>
        <translation>Das Entfernen verzögert sich: %1</translation>
    </message>
    <message>
        <source>Set the rule for %1?</source>
        <translation>Die Regel für %1 setzen?</translation>
    </message>
    <message>
        <source>the whole cluster</source>
        <translation>den ganzen Cluster</translation>
    </message>
    <message>
        <source>Set the rule</source>
        <translation>Regel setzen</translation>
    </message>
    <message>
        <source>Set a rule</source>
        <translation>Eine Regel setzen</translation>
    </message>
    <message>
        <source>The rule is set.</source>
        <translation>Die Regel ist gesetzt.</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Recipient</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>Applies to</source>
        <translation>Gilt für</translation>
    </message>
    <message>
        <source>Name of the recipient</source>
        <translation>Name des Empfängers</translation>
    </message>
    <message>
        <source>all messages</source>
        <translation>alle Nachrichten</translation>
    </message>
    <message>
        <source>Maximum age</source>
        <translation>Höchstalter</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>Sekunden</translation>
    </message>
    <message>
        <source>minutes</source>
        <translation>Minuten</translation>
    </message>
    <message>
        <source>hours</source>
        <translation>Stunden</translation>
    </message>
    <message>
        <source>days</source>
        <translation>Tage</translation>
    </message>
    <message>
        <source>Maximum size of all messages</source>
        <translation>Höchstgröße aller Nachrichten</translation>
    </message>
    <message>
        <source>Maximum number of messages</source>
        <translation>Höchstzahl der Nachrichten</translation>
    </message>
    <message>
        <source>Preview…</source>
        <translation>Vorschau…</translation>
    </message>
    <message>
        <source>Jobs are kept until they are settled, but only in queues that have had a worker or settings. Jobs that wait for their first worker are removed. To prevent that, run dsmsg queue create NAME.</source>
        <translation>Aufträge bleiben bis zu ihrem Abschluss, aber nur in Warteschlangen, die schon einen Worker oder Einstellungen hatten. Aufträge, die auf ihren ersten Worker warten, werden entfernt. Das verhindern Sie mit dsmsg queue create NAME.</translation>
    </message>
    <message>
        <source>A message that is sent again more than %1 after its removal is stored again.</source>
        <translation>Eine Nachricht, die später als %1 nach ihrer Entfernung wiederholt wird, wird erneut gespeichert.</translation>
    </message>
    <message>
        <source>Keep the ids of removed messages</source>
        <translation>IDs entfernter Nachrichten behalten</translation>
    </message>
    <message>
        <source>The rule %1.</source>
        <translation>Hinweis zur Regel: %1.</translation>
    </message>
    <message>
        <source>a name, or bank.*</source>
        <translation>ein Name oder bank.*</translation>
    </message>
    <message>
        <source>When the size or count limit is reached, new messages are refused.</source>
        <translation>Ist das Limit der Größe oder Anzahl erreicht, werden neue Nachrichten abgelehnt.</translation>
    </message>
    <message>
        <source>MQTT messages of QoS 0 without retain only go to connected subscribers. This monitor does not see them.</source>
        <translation>MQTT-Nachrichten mit QoS 0 ohne Retain gehen nur an verbundene Abonnenten. Dieser Monitor sieht sie nicht.</translation>
    </message>
    <message>
        <source>Topics</source>
        <translation>Topics</translation>
    </message>
    <message>
        <source>Topic filter</source>
        <translation>Topic-Filter</translation>
    </message>
    <message>
        <source>A quota: refuse new messages at the limit</source>
        <translation>Ein Kontingent: am Limit neue Nachrichten ablehnen</translation>
    </message>
    <message>
        <source>Keep only the last value of each topic</source>
        <translation>Nur den letzten Wert jedes Topics behalten</translation>
    </message>
    <message>
        <source>Do not store MQTT messages of QoS 0</source>
        <translation>MQTT-Nachrichten mit QoS 0 nicht speichern</translation>
    </message>
</context>
<context>
    <name>RuleLimit</name>
    <message>
        <source>Enter a number above 0, such as 7 or 1.5, or leave it empty.</source>
        <translation>Geben Sie eine Zahl über 0 ein, etwa 7 oder 1.5, oder lassen Sie das Feld leer.</translation>
    </message>
    <message>
        <source>unlimited</source>
        <translation>unbegrenzt</translation>
    </message>
    <message>
        <source>Unit</source>
        <translation>Einheit</translation>
    </message>
    <message>
        <source>%1: unit</source>
        <translation>%1: Einheit</translation>
    </message>
</context>
<context>
    <name>RuleLine</name>
    <message>
        <source>the whole cluster</source>
        <translation>den ganzen Cluster</translation>
    </message>
    <message>
        <source>age: %1</source>
        <translation>Alter: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n day(s)</source>
        <translation>
            <numerusform>%n Tag</numerusform>
            <numerusform>%n Tage</numerusform>
        </translation>
    </message>
    <message>
        <source>messages: %1</source>
        <translation>Nachrichten: %1</translation>
    </message>
    <message>
        <source>size: %1</source>
        <translation>Größe: %1</translation>
    </message>
    <message>
        <source>The whole cluster</source>
        <translation>Der ganze Cluster</translation>
    </message>
    <message>
        <source>Change the rule for %1</source>
        <translation>Die Regel für %1 ändern</translation>
    </message>
    <message>
        <source>Remove the rule for %1</source>
        <translation>Die Regel für %1 entfernen</translation>
    </message>
    <message>
        <source>ids after removal: %1</source>
        <translation>IDs nach der Entfernung: %1</translation>
    </message>
    <message>
        <source>The rule %1.</source>
        <translation>Hinweis zur Regel: %1.</translation>
    </message>
    <message>
        <source>quota</source>
        <translation>Kontingent</translation>
    </message>
    <message>
        <source>last values only</source>
        <translation>nur letzte Werte</translation>
    </message>
    <message>
        <source>QoS 0 is not stored</source>
        <translation>QoS 0 wird nicht gespeichert</translation>
    </message>
</context>
<context>
    <name>RulesPanel</name>
    <message>
        <source>No rule: old messages are removed when the room fills</source>
        <translation>Keine Regel: Alte Nachrichten werden entfernt, wenn der Raum voll wird</translation>
    </message>
    <message>
        <source>A rule removes messages sooner, by age, count or size.</source>
        <translation>Eine Regel entfernt Nachrichten früher, nach Alter, Anzahl oder Größe.</translation>
    </message>
    <message>
        <source>Remove the rule for %1?</source>
        <translation>Die Regel für %1 entfernen?</translation>
    </message>
    <message>
        <source>The rule will remove no more messages. Messages that it has removed cannot be recovered.</source>
        <translation>Die Regel entfernt keine weiteren Nachrichten. Die schon entfernten lassen sich nicht zurückholen.</translation>
    </message>
    <message>
        <source>Remove the rule</source>
        <translation>Regel entfernen</translation>
    </message>
    <message>
        <source>Retention</source>
        <translation>Aufbewahrung</translation>
    </message>
    <message>
        <source>The rule is removed.</source>
        <translation>Die Regel ist entfernt.</translation>
    </message>
    <message>
        <source>Retention rules</source>
        <translation>Aufbewahrungsregeln</translation>
    </message>
    <message>
        <source>A message is kept while it satisfies both the cluster&apos;s rule and its recipient&apos;s rule. Rules do not remove open jobs of queues that have had a worker or settings, or messages that a bridge with needed = true has not read.</source>
        <translation>Eine Nachricht bleibt, solange sie die Regel des Clusters und die ihres Empfängers erfüllt. Regeln entfernen keine offenen Aufträge von Warteschlangen, die schon einen Worker oder Einstellungen hatten, und keine Nachrichten, die eine Brücke mit needed = true nicht gelesen hat.</translation>
    </message>
    <message>
        <source>The quota will no longer refuse messages.</source>
        <translation>Das Kontingent lehnt dann keine Nachrichten mehr ab.</translation>
    </message>
    <message>
        <source>No rule and no room set: the cluster can grow until its disks are full</source>
        <translation>Weder Regel noch Raum gesetzt: Der Cluster kann wachsen, bis seine Platten voll sind</translation>
    </message>
    <message>
        <source>A rule removes the oldest messages of the cluster or of one recipient, by age, count or size. Even without a rule, a message is removed when its ttl ends, or when its queue removes done jobs. MQTT messages are removed after 7 days by default.</source>
        <translation>Eine Regel entfernt die ältesten Nachrichten des Clusters oder eines Empfängers, nach Alter, Anzahl oder Größe. Auch ohne Regel wird eine Nachricht entfernt, wenn ihre TTL endet oder ihre Warteschlange erledigte Aufträge entfernt. MQTT-Nachrichten werden standardmäßig nach 7 Tagen entfernt.</translation>
    </message>
</context>
<context>
    <name>RunProgress</name>
    <message>
        <source>acknowledged</source>
        <translation>bestätigt</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>abgelehnt</translation>
    </message>
    <message>
        <source>outcome unknown</source>
        <translation>Ausgang unbekannt</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>Was geschah</translation>
    </message>
    <message>
        <source>Senders are waiting: no message is being acknowledged.</source>
        <translation>Absender warten: Gerade wird keine Nachricht bestätigt.</translation>
    </message>
    <message>
        <source>since the last acknowledgement</source>
        <translation>seit der letzten Bestätigung</translation>
    </message>
</context>
<context>
    <name>Scenario</name>
    <message>
        <source>Heal everything</source>
        <translation>Alles heilen</translation>
    </message>
    <message>
        <source>the leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>a follower</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>another follower</source>
        <translation>anderer Follower</translation>
    </message>
    <message>
        <source>a minority</source>
        <translation>Minderheit</translation>
    </message>
    <message>
        <source>every node</source>
        <translation>alle Knoten</translation>
    </message>
    <message>
        <source>the same node</source>
        <translation>derselbe Knoten</translation>
    </message>
    <message>
        <source>Kill %1</source>
        <translation>%1 abschießen</translation>
    </message>
    <message>
        <source>Start %1 again</source>
        <translation>%1 wieder starten</translation>
    </message>
    <message>
        <source>Stop half of the workers</source>
        <translation>Die Hälfte der Worker anhalten</translation>
    </message>
</context>
<context>
    <name>ScenarioEditor</name>
    <message>
        <source>Custom scenario</source>
        <translation>Eigenes Szenario</translation>
    </message>
    <message>
        <source>Edit the scenario</source>
        <translation>Szenario bearbeiten</translation>
    </message>
    <message>
        <source>Scenario as JSON</source>
        <translation>Szenario als JSON</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>A step names its nodes by role (leader, follower, other follower, minority, everybody), by id, or by the “as” of an earlier step. To keep the old scenario too, change the name.</source>
        <translation>Ein Schritt nennt seine Knoten nach der Rolle (leader, follower, other follower, minority, everybody), nach der Id oder nach dem „as“ eines früheren Schritts. Um auch das alte Szenario zu behalten, ändern Sie den Namen.</translation>
    </message>
</context>
<context>
    <name>ScenarioPanel</name>
    <message>
        <source>Scenario</source>
        <translation>Szenario</translation>
    </message>
    <message>
        <source>Edit this scenario</source>
        <translation>Dieses Szenario bearbeiten</translation>
    </message>
    <message>
        <source>Delete this scenario</source>
        <translation>Dieses Szenario löschen</translation>
    </message>
    <message>
        <source>Break it</source>
        <translation>Stören</translation>
    </message>
    <message>
        <source>Runs the scenario under load, heals all faults, reads the messages back from every node and gives a verdict</source>
        <translation>Führt das Szenario unter Last aus, heilt alle Fehler, liest die Nachrichten von jedem Knoten zurück und bewertet das Ergebnis</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>%1 s at %2 messages per second</source>
        <translation>%1 s mit %2 Nachrichten je Sekunde</translation>
    </message>
    <message>
        <source>Inject without load</source>
        <translation>Ohne Last einspeisen</translation>
    </message>
    <message>
        <source>Only the steps: no load, no verdict</source>
        <translation>Nur die Schritte: keine Last, kein Urteil</translation>
    </message>
    <message>
        <source>This scenario kills a process, which is possible only on nodes of a local cluster. “Pause the leader” has a similar effect on any cluster.</source>
        <translation>Dieses Szenario schießt einen Prozess ab, und das geht nur bei Knoten eines lokalen Clusters. „Leader anhalten“ wirkt ähnlich, auf jedem Cluster.</translation>
    </message>
    <message>
        <source>Copy this scenario and edit it</source>
        <translation>Dieses Szenario kopieren und bearbeiten</translation>
    </message>
    <message>
        <source>Break a local cluster instead</source>
        <translation>Stattdessen einen lokalen Cluster stören</translation>
    </message>
    <message>
        <source>Starts three nodes inside this application, and runs the scenario on them</source>
        <translation>Startet drei Knoten in dieser Anwendung und führt das Szenario auf ihnen aus</translation>
    </message>
</context>
<context>
    <name>Scenarios</name>
    <message>
        <source>Kill the leader</source>
        <translation>Leader abschießen</translation>
    </message>
    <message>
        <source>Cut the leader off</source>
        <translation>Leader abschneiden</translation>
    </message>
    <message>
        <source>Split off a minority</source>
        <translation>Eine Minderheit abspalten</translation>
    </message>
    <message>
        <source>A minority without the leader is cut off. The other nodes keep working as if nothing had happened.</source>
        <translation>Eine Minderheit ohne den Leader wird abgeschnitten. Die anderen Knoten arbeiten weiter, als wäre nichts geschehen.</translation>
    </message>
    <message>
        <source>Pause the leader for 5 s</source>
        <translation>Leader 5 s anhalten</translation>
    </message>
    <message>
        <source>Lossy and slow links</source>
        <translation>Verlust und langsame Leitungen</translation>
    </message>
    <message>
        <source>Slow disk on the leader</source>
        <translation>Langsame Platte beim Leader</translation>
    </message>
    <message>
        <source>Each sync of the leader&apos;s disk takes 200 ms longer. Its followers are faster than it is.</source>
        <translation>Jedes Sichern auf der Platte des Leaders dauert 200 ms länger. Seine Follower sind schneller als er.</translation>
    </message>
    <message>
        <source>Full disk on a follower</source>
        <translation>Volle Platte bei einem Follower</translation>
    </message>
    <message>
        <source>fsync fails on one node</source>
        <translation>fsync scheitert auf einem Knoten</translation>
    </message>
    <message>
        <source>One clock 2 s off</source>
        <translation>Eine Uhr geht 2 s falsch</translation>
    </message>
    <message>
        <source>Everything at once</source>
        <translation>Alles auf einmal</translation>
    </message>
    <message>
        <source>A dead leader, a cut, a slow disk and lossy links one after another, with no time to recover.</source>
        <translation>Ein toter Leader, ein Schnitt, eine langsame Platte und verlustreiche Leitungen nacheinander, ohne Zeit zur Erholung.</translation>
    </message>
    <message>
        <source>The leader&apos;s process is killed under load. The other nodes elect a new leader, and the killed node starts again.</source>
        <translation>Der Prozess des Leaders wird unter Last abgeschossen. Die anderen Knoten wählen einen neuen Leader, und der abgeschossene Knoten startet wieder.</translation>
    </message>
    <message>
        <source>The leader still runs, but no other node can reach it. Messages that it has acknowledged must not be lost.</source>
        <translation>Der Leader läuft noch, aber kein anderer Knoten erreicht ihn. Nachrichten, die er bestätigt hat, dürfen nicht verloren gehen.</translation>
    </message>
    <message>
        <source>A follower can send but not receive. It tries to become the leader, and must not disturb the other nodes.</source>
        <translation>Ein Follower kann senden, aber nicht empfangen. Er versucht, Leader zu werden, und darf die anderen Knoten nicht stören.</translation>
    </message>
    <message>
        <source>The leader is paused, and the others elect a new one. When it runs again, it must notice this before it acknowledges anything.</source>
        <translation>Der Leader wird angehalten, und die anderen wählen einen neuen. Läuft er wieder, muss er das merken, bevor er etwas bestätigt.</translation>
    </message>
    <message>
        <source>Every node loses a tenth of the messages that it sends and receives. The other messages arrive late.</source>
        <translation>Jeder Knoten verliert ein Zehntel der Nachrichten, die er sendet und empfängt. Die übrigen Nachrichten kommen verspätet an.</translation>
    </message>
    <message>
        <source>A follower cannot write any more. It must keep running, acknowledge nothing that it has not written, and catch up when there is space again.</source>
        <translation>Ein Follower kann nichts mehr schreiben. Er muss weiterlaufen, darf nichts bestätigen, was er nicht geschrieben hat, und muss aufholen, wenn wieder Platz ist.</translation>
    </message>
    <message>
        <source>After a failed fsync it is not certain what the disk holds. The node stops writing until it is restarted.</source>
        <translation>Nach einem fehlgeschlagenen fsync ist nicht sicher, was auf der Platte steht. Der Knoten schreibt nicht mehr, bis er neu gestartet wird.</translation>
    </message>
    <message>
        <source>A follower&apos;s clock jumps ahead by two seconds. This must not affect the order of messages or elections.</source>
        <translation>Die Uhr eines Followers springt zwei Sekunden vor. Das darf sich nicht auf die Reihenfolge der Nachrichten und auf Wahlen auswirken.</translation>
    </message>
    <message>
        <source>Workers and the leader crash</source>
        <translation>Worker und Leader stürzen ab</translation>
    </message>
    <message>
        <source>Half of the workers of a queue stop while they hold jobs, and the leader is killed. Each job must still be settled once, in the order of its key.</source>
        <translation>Die Hälfte der Worker einer Warteschlange hört mitten in der Arbeit auf, und der Leader wird abgeschossen. Trotzdem muss jeder Auftrag einmal abgeschlossen werden, in der Reihenfolge seines Schlüssels.</translation>
    </message>
    <message>
        <source>A follower receives nothing</source>
        <translation>Ein Follower empfängt nichts</translation>
    </message>
</context>
<context>
    <name>ScheduleForm</name>
    <message>
        <source>New schedule</source>
        <translation>Neuer Zeitplan</translation>
    </message>
    <message>
        <source>Change the schedule</source>
        <translation>Zeitplan ändern</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Cron expression</source>
        <translation>Cron-Ausdruck</translation>
    </message>
    <message>
        <source>Time zone</source>
        <translation>Zeitzone</translation>
    </message>
    <message>
        <source>Another schedule has this name.</source>
        <translation>Ein anderer Zeitplan hat diesen Namen.</translation>
    </message>
    <message>
        <source>A cron expression has minute, hour, day, month and weekday, or is a word such as @daily. A time zone is written like Europe/Berlin.</source>
        <translation>Ein Cron-Ausdruck besteht aus Minute, Stunde, Tag, Monat und Wochentag, oder ist ein Wort wie @daily. Eine Zeitzone heißt etwa Europe/Berlin.</translation>
    </message>
    <message>
        <source>Fields: payload, and optionally sender, key, priority, group, headers and ttl</source>
        <translation>Felder: payload, und bei Bedarf sender, key, priority, group, headers und ttl</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>After an outage, send one job for the missed ticks</source>
        <translation>Nach einem Ausfall einen Auftrag für die verpassten Termine senden</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
</context>
<context>
    <name>ScheduleRow</name>
    <message>
        <source>Next tick: %1</source>
        <translation>Nächster Termin: %1</translation>
    </message>
    <message>
        <source>No further tick</source>
        <translation>Kein weiterer Termin</translation>
    </message>
    <message>
        <source>Last tick: %1</source>
        <translation>Letzter Termin: %1</translation>
    </message>
    <message>
        <source>No tick yet</source>
        <translation>Noch kein Termin</translation>
    </message>
    <message>
        <source>Change %1</source>
        <translation>%1 ändern</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
</context>
<context>
    <name>SchedulesPanel</name>
    <message>
        <source>Remove 1 schedule?</source>
        <translation>1 Zeitplan entfernen?</translation>
    </message>
    <message>
        <source>The schedule sends no more jobs. Jobs that it has already sent stay in the queue.</source>
        <translation>Der Zeitplan sendet keine weiteren Aufträge. Die schon gesendeten bleiben in der Warteschlange.</translation>
    </message>
    <message>
        <source>Remove the schedule</source>
        <translation>Zeitplan entfernen</translation>
    </message>
    <message>
        <source>The schedule is saved. Its next tick: %1</source>
        <translation>Der Zeitplan ist gespeichert. Sein nächster Termin: %1</translation>
    </message>
    <message>
        <source>Each tick sends one job to this queue.</source>
        <translation>Zu jedem Termin geht ein Auftrag an diese Warteschlange.</translation>
    </message>
    <message>
        <source>Schedules</source>
        <translation>Zeitpläne</translation>
    </message>
    <message>
        <source>New schedule</source>
        <translation>Neuer Zeitplan</translation>
    </message>
    <message>
        <source>These nodes run an earlier version, which has no schedules.</source>
        <translation>Auf diesen Knoten läuft eine frühere Version, die keine Zeitpläne hat.</translation>
    </message>
    <message>
        <source>A schedule sends a job at fixed times, such as every night.</source>
        <translation>Ein Zeitplan sendet zu festen Zeiten einen Auftrag, etwa jede Nacht.</translation>
    </message>
    <message>
        <source>No schedules</source>
        <translation>Keine Zeitpläne</translation>
    </message>
</context>
<context>
    <name>ScopeControls</name>
    <message>
        <source>Pause</source>
        <translation>Pause</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>Abspielen</translation>
    </message>
    <message>
        <source>Space</source>
        <translation>Leertaste</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>Tempo</translation>
    </message>
    <message>
        <source>1×</source>
        <translation>1×</translation>
    </message>
    <message>
        <source>1/4</source>
        <translation>1/4</translation>
    </message>
    <message>
        <source>1/20</source>
        <translation>1/20</translation>
    </message>
    <message>
        <source>%1 before the end</source>
        <translation>%1 vor dem Ende</translation>
    </message>
    <message>
        <source>paused, %1 before the end</source>
        <translation>angehalten, %1 vor dem Ende</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>Live</translation>
    </message>
    <message>
        <source>Go live</source>
        <translation>Live gehen</translation>
    </message>
    <message>
        <source>Close the file</source>
        <translation>Datei schließen</translation>
    </message>
    <message>
        <source>Previous event</source>
        <translation>Zum vorigen Ereignis</translation>
    </message>
    <message>
        <source>Next event</source>
        <translation>Zum nächsten Ereignis</translation>
    </message>
    <message>
        <source>live, delayed by half a second</source>
        <translation>live, eine halbe Sekunde verzögert</translation>
    </message>
</context>
<context>
    <name>ScopeEventList</name>
    <message>
        <source>What happened up to this moment</source>
        <translation>Was bis zu diesem Moment geschah</translation>
    </message>
    <message>
        <source>Nothing happened before this moment.</source>
        <translation>Vor diesem Moment geschah nichts.</translation>
    </message>
</context>
<context>
    <name>ScopeFile</name>
    <message>
        <source>This recording has format version %1, but this monitor reads only up to %2. Open it with a newer monitor.</source>
        <translation>Diese Aufzeichnung hat die Formatversion %1, aber dieser Monitor liest nur bis %2. Öffnen Sie sie mit einem neueren Monitor.</translation>
    </message>
    <message>
        <source>%1 cannot be written: %2.</source>
        <translation>%1 lässt sich nicht schreiben: %2.</translation>
    </message>
    <message>
        <source>%1 cannot be written: %2. The existing file is unchanged.</source>
        <translation>%1 lässt sich nicht schreiben: %2. Die bestehende Datei ist unverändert.</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2.</source>
        <translation>%1 ist nicht lesbar: %2.</translation>
    </message>
    <message>
        <source>%1 has %2 MB, which is too large for a recording.</source>
        <translation>%1 hat %2 MB und ist damit zu groß für eine Aufzeichnung.</translation>
    </message>
    <message>
        <source>Line %1 is neither a sample nor an event: the file is damaged.</source>
        <translation>Zeile %1 ist weder Messung noch Ereignis: Die Datei ist beschädigt.</translation>
    </message>
    <message>
        <source>There is no sample in this recording, so there is nothing to show.</source>
        <translation>In dieser Aufzeichnung ist keine Messung, also gibt es nichts zu zeigen.</translation>
    </message>
    <message>
        <source>This is not a Raft recording. Choose a file that was saved on the Raft page.</source>
        <translation>Das ist keine Raft-Aufzeichnung. Bitte eine Datei wählen, die auf der Seite Raft gespeichert wurde.</translation>
    </message>
</context>
<context>
    <name>ScopeRing</name>
    <message>
        <source>The cluster&apos;s nodes and the links between them</source>
        <translation>Die Knoten des Clusters und ihre Leitungen</translation>
    </message>
</context>
<context>
    <name>ScrubBar</name>
    <message>
        <source>Shown moment: %1, %2 before the end</source>
        <translation>Gezeigter Moment: %1, %2 vor dem Ende</translation>
    </message>
</context>
<context>
    <name>SearchField</name>
    <message>
        <source>Search</source>
        <translation>Suchen</translation>
    </message>
</context>
<context>
    <name>SecretOnce</name>
    <message>
        <source>Secret</source>
        <translation>Geheimnis</translation>
    </message>
    <message>
        <source>The secret is on the clipboard.</source>
        <translation>Das Geheimnis ist in der Zwischenablage.</translation>
    </message>
    <message>
        <source>Save the secret</source>
        <translation>Geheimnis speichern</translation>
    </message>
    <message>
        <source>The secret is saved. Only you can read the file.</source>
        <translation>Das Geheimnis ist gespeichert. Nur Sie können die Datei lesen.</translation>
    </message>
    <message>
        <source>Secrets (*.secret)</source>
        <translation>Geheimnisse (*.secret)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>It is shown only once. Copy it or save it before you continue.</source>
        <translation>Es wird nur einmal angezeigt. Kopieren oder speichern Sie es, bevor Sie fortfahren.</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Save to a file…</source>
        <translation>In Datei speichern…</translation>
    </message>
    <message>
        <source>I have saved it</source>
        <translation>Ich habe es gespeichert</translation>
    </message>
    <message>
        <source>Hide the secret</source>
        <translation>Geheimnis verbergen</translation>
    </message>
</context>
<context>
    <name>SettingsPage</name>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>Every change applies immediately.</source>
        <translation>Jede Änderung gilt sofort.</translation>
    </message>
</context>
<context>
    <name>SheetValue</name>
    <message>
        <source>&apos;%1&apos; is not a number of seconds</source>
        <translation>„%1“ ist keine Zahl von Sekunden</translation>
    </message>
    <message>
        <source>&apos;%1&apos; may be thousands or a fraction: write it without thousands separators, and not with three decimals</source>
        <translation>„%1“ kann Tausender oder einen Bruchteil meinen: ohne Tausendertrennung schreiben und nicht mit drei Nachkommastellen</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not an unambiguous time: format the column as 2026-12-31 23:59:59, or write seconds since 1970</source>
        <translation>„%1“ ist keine eindeutige Zeit: die Spalte als 2026-12-31 23:59:59 formatieren oder Sekunden seit 1970 schreiben</translation>
    </message>
    <message>
        <source>a spreadsheet has shortened this number to &apos;%1&apos;: let its column show every digit, and save the file again</source>
        <translation>eine Tabellenkalkulation hat diese Zahl zu „%1“ gekürzt: die Spalte alle Ziffern zeigen lassen und die Datei neu speichern</translation>
    </message>
</context>
<context>
    <name>Sparkline</name>
    <message>
        <source>%1: no values yet</source>
        <translation>%1: noch keine Werte</translation>
    </message>
    <message>
        <source>%1: between %2 and %3</source>
        <translation>%1: zwischen %2 und %3</translation>
    </message>
</context>
<context>
    <name>Staleness</name>
    <message>
        <source>never seen</source>
        <translation>nie gesehen</translation>
    </message>
    <message>
        <source>last known</source>
        <translation>zuletzt bekannt</translation>
    </message>
</context>
<context>
    <name>StartCard</name>
    <message>
        <source>Real nodes inside this application, with their data on your disk. Nothing to install or configure.</source>
        <translation>Echte Knoten in dieser Anwendung, mit ihren Daten auf dieser Festplatte. Nichts zu installieren oder einzurichten.</translation>
    </message>
    <message>
        <source>Start a local cluster</source>
        <translation>Lokalen Cluster starten</translation>
    </message>
    <message>
        <source>1 node</source>
        <translation>1 Knoten</translation>
    </message>
    <message>
        <source>3 nodes</source>
        <translation>3 Knoten</translation>
    </message>
    <message>
        <source>5 nodes</source>
        <translation>5 Knoten</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>None may fail.</source>
        <translation>Keiner darf ausfallen.</translation>
    </message>
    <message>
        <source>One may fail.</source>
        <translation>Einer darf ausfallen.</translation>
    </message>
    <message>
        <source>Two may fail.</source>
        <translation>Zwei dürfen ausfallen.</translation>
    </message>
    <message>
        <source>Start 1 node</source>
        <translation>1 Knoten starten</translation>
    </message>
    <message>
        <source>Start 3 nodes</source>
        <translation>3 Knoten starten</translation>
    </message>
    <message>
        <source>Start 5 nodes</source>
        <translation>5 Knoten starten</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>Startet</translation>
    </message>
    <message>
        <source>One moment</source>
        <translation>Einen Moment</translation>
    </message>
    <message>
        <source>Data kept between starts</source>
        <translation>Daten bleiben erhalten</translation>
    </message>
    <message>
        <source>Works with curl and others</source>
        <translation>Erreichbar mit curl und anderen</translation>
    </message>
    <message>
        <source>Supports every fault</source>
        <translation>Unterstützt jeden Fehler</translation>
    </message>
    <message>
        <source>Start with an example</source>
        <translation>Mit Beispiel starten</translation>
    </message>
    <message>
        <source>Shows queues, webhooks and MQTT devices in action</source>
        <translation>Zeigt Warteschlangen, Webhooks und MQTT-Geräte im Betrieb</translation>
    </message>
</context>
<context>
    <name>StateView</name>
    <message>
        <source>Connecting</source>
        <translation>Verbinde</translation>
    </message>
    <message>
        <source>These nodes belong to different clusters</source>
        <translation>Diese Knoten gehören zu verschiedenen Clustern</translation>
    </message>
    <message>
        <source>The node refuses this monitor</source>
        <translation>Der Knoten weist diesen Monitor ab</translation>
    </message>
    <message>
        <source>No node answers</source>
        <translation>Kein Knoten antwortet</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>asked, no answer yet</source>
        <translation>gefragt, noch keine Antwort</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Noch einmal versuchen</translation>
    </message>
    <message>
        <source>Connect to another cluster…</source>
        <translation>Mit einem anderen Cluster verbinden …</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Disconnect</source>
        <translation>Trennen</translation>
    </message>
    <message>
        <source>The node&apos;s certificate is not trusted</source>
        <translation>Dem Zertifikat des Knotens wird nicht vertraut</translation>
    </message>
    <message>
        <source>Change the connection…</source>
        <translation>Verbindung ändern…</translation>
    </message>
    <message>
        <source>Enter a token…</source>
        <translation>Token eingeben…</translation>
    </message>
    <message>
        <source>This address is not a dsmsg node</source>
        <translation>Unter dieser Adresse ist kein dsmsg-Knoten</translation>
    </message>
    <message>
        <source>The node runs another version</source>
        <translation>Der Knoten hat eine andere Version</translation>
    </message>
    <message>
        <source>The nodes have stopped answering</source>
        <translation>Die Knoten antworten nicht mehr</translation>
    </message>
</context>
<context>
    <name>StatusAnswer</name>
    <message>
        <source>No connection: %1. Is the node running, and is the address right?</source>
        <translation>Keine Verbindung: %1. Läuft der Knoten, und stimmt die Adresse?</translation>
    </message>
    <message>
        <source>The program at this address does not speak HTTP. Check the address and the port.</source>
        <translation>Das Programm unter dieser Adresse spricht kein HTTP. Prüfen Sie Adresse und Port.</translation>
    </message>
    <message>
        <source>It does not answer: %1.</source>
        <translation>Er antwortet nicht: %1.</translation>
    </message>
    <message>
        <source>It cannot answer now (HTTP %1).</source>
        <translation>Er kann jetzt nicht antworten (HTTP %1).</translation>
    </message>
    <message>
        <source>It needs an administrator: %1.</source>
        <translation>Ein Administrator muss eingreifen: %1.</translation>
    </message>
    <message>
        <source>The program at this address is not a dsmsg node. Check the address and the port.</source>
        <translation>Das Programm unter dieser Adresse ist kein dsmsg-Knoten. Prüfen Sie Adresse und Port.</translation>
    </message>
    <message>
        <source>It runs dsmsg %1, but this monitor is %2. Use a monitor of the same major version.</source>
        <translation>Dort läuft dsmsg %1, aber dieser Monitor ist %2. Verwenden Sie einen Monitor derselben Hauptversion.</translation>
    </message>
    <message>
        <source>without a version</source>
        <translation>ohne Version</translation>
    </message>
    <message>
        <source>It refuses this monitor (HTTP %1). A proxy in front of it may ask for a password: use the node&apos;s own address.</source>
        <translation>Er weist diesen Monitor ab (HTTP %1). Vielleicht verlangt ein Proxy davor ein Passwort: Nehmen Sie die eigene Adresse des Knotens.</translation>
    </message>
    <message>
        <source>Its identity cannot be verified: %1. Change the connection and choose the cluster&apos;s CA certificate (ca.pem), or renew the node&apos;s certificate for this address.</source>
        <translation>Seine Identität lässt sich nicht prüfen: %1. Ändern Sie die Verbindung und wählen Sie das CA-Zertifikat des Clusters (ca.pem), oder erneuern Sie das Zertifikat des Knotens für diese Adresse.</translation>
    </message>
    <message>
        <source>It asks for a token.</source>
        <translation>Er verlangt ein Token.</translation>
    </message>
    <message>
        <source>It does not accept the token: %1.</source>
        <translation>Er nimmt das Token nicht an: %1.</translation>
    </message>
    <message>
        <source>The monitor needs a token with the right &quot;observe&quot;.</source>
        <translation>Der Monitor braucht ein Token mit dem Recht „observe“.</translation>
    </message>
</context>
<context>
    <name>StepRow</name>
    <message>
        <source>At %1 s: %2. %3</source>
        <translation>Bei %1 s: %2. %3</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
</context>
<context>
    <name>StoragePage</name>
    <message>
        <source>What the cluster keeps and for how long, and backups.</source>
        <translation>Was der Cluster wie lange aufbewahrt, und Sicherungen.</translation>
    </message>
    <message>
        <source>Storage</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>Removal is delayed: %1</source>
        <translation>Das Entfernen verzögert sich: %1</translation>
    </message>
</context>
<context>
    <name>TailControl</name>
    <message>
        <source>Live</source>
        <translation>Live</translation>
    </message>
    <message>
        <source>Paused · %1 new</source>
        <translation>Angehalten · %1 neu</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>Angehalten</translation>
    </message>
    <message>
        <source>Pause the list (Space)</source>
        <translation>Liste anhalten (Leertaste)</translation>
    </message>
    <message>
        <source>Go to the newest and follow (Space)</source>
        <translation>Zur neuesten gehen und folgen (Leertaste)</translation>
    </message>
</context>
<context>
    <name>TemplateRow</name>
    <message>
        <source>Use template %1</source>
        <translation>Vorlage %1 verwenden</translation>
    </message>
    <message>
        <source>New name of %1</source>
        <translation>Neuer Name von %1</translation>
    </message>
    <message>
        <source>to %1</source>
        <translation>an %1</translation>
    </message>
    <message>
        <source>Rename %1</source>
        <translation>%1 umbenennen</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
    <message>
        <source>no recipient</source>
        <translation>kein Empfänger</translation>
    </message>
</context>
<context>
    <name>TemplatesTab</name>
    <message>
        <source>Name of a new template</source>
        <translation>Name einer neuen Vorlage</translation>
    </message>
    <message>
        <source>Save the message on the left as …</source>
        <translation>Die Nachricht links speichern als …</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>No templates</source>
        <translation>Keine Vorlagen</translation>
    </message>
    <message>
        <source>Templates</source>
        <translation>Vorlagen</translation>
    </message>
    <message>
        <source>A template of this name exists, and will be replaced.</source>
        <translation>Eine Vorlage dieses Namens gibt es schon; sie wird ersetzt.</translation>
    </message>
    <message>
        <source>Write a message and give it a name above. The template keeps its variables.</source>
        <translation>Schreiben Sie eine Nachricht und geben Sie ihr oben einen Namen. Die Vorlage behält ihre Variablen.</translation>
    </message>
</context>
<context>
    <name>TermsHelp</name>
    <message>
        <source>Term</source>
        <translation>Term</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Follower</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>Candidate</source>
        <translation>Kandidat</translation>
    </message>
    <message>
        <source>Learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>Commit</source>
        <translation>Commit</translation>
    </message>
    <message>
        <source>Entries up to the commit index are on the disks of a majority: they survive the loss of any minority.</source>
        <translation>Einträge bis zum Commit-Index liegen auf den Platten einer Mehrheit: Sie überleben den Verlust jeder Minderheit.</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>Rückstand</translation>
    </message>
    <message>
        <source>How many committed entries a node does not have yet.</source>
        <translation>Wie viele festgeschriebene Einträge ein Knoten noch nicht hat.</translation>
    </message>
    <message>
        <source>Pulse</source>
        <translation>Impuls</translation>
    </message>
    <message>
        <source>A numbered period with at most one leader. Each election begins a new term, and the highest term is the valid one.</source>
        <translation>Ein nummerierter Zeitraum mit höchstens einem Leader. Jede Wahl beginnt einen neuen Term, und der höchste Term gilt.</translation>
    </message>
    <message>
        <source>Accepts messages, numbers them, and sends them to all other nodes. It is marked with a crown.</source>
        <translation>Nimmt Nachrichten an, nummeriert sie und schickt sie allen anderen Knoten. Er ist mit einer Krone markiert.</translation>
    </message>
    <message>
        <source>Receives entries from the leader, and votes. Its ring is the election timer: each message from the leader restarts the timer.</source>
        <translation>Empfängt Einträge vom Leader und stimmt ab. Sein Ring ist die Wahluhr: Jede Nachricht des Leaders startet sie neu.</translation>
    </message>
    <message>
        <source>A node whose election timer ran out. It asks the others for their votes for the next term.</source>
        <translation>Ein Knoten, dessen Wahluhr abgelaufen ist. Er bittet die anderen um ihre Stimme für den nächsten Term.</translation>
    </message>
    <message>
        <source>Receives all entries, but neither votes nor counts towards the majority.</source>
        <translation>Empfängt alle Einträge, stimmt aber nicht ab und zählt nicht zur Mehrheit.</translation>
    </message>
    <message>
        <source>A moving dot that stands for messages between nodes. Nodes report how many messages they sent, not when: the dots are spread evenly, and move more slowly than the messages.</source>
        <translation>Ein bewegter Punkt, der für Nachrichten zwischen Knoten steht. Knoten melden, wie viele Nachrichten sie gesendet haben, nicht wann: Die Punkte sind gleichmäßig verteilt und langsamer als die Nachrichten.</translation>
    </message>
</context>
<context>
    <name>TestForm</name>
    <message>
        <source>Send the test</source>
        <translation>Test senden</translation>
    </message>
    <message>
        <source>Send a test event to %1</source>
        <translation>Ein Testereignis an %1 senden</translation>
    </message>
    <message>
        <source>This is not JSON.</source>
        <translation>Das ist kein JSON.</translation>
    </message>
    <message>
        <source>Only this endpoint gets the test event, signed like any other. It is not retried.</source>
        <translation>Nur dieser Endpunkt bekommt das Testereignis, signiert wie jedes andere. Es wird nicht wiederholt.</translation>
    </message>
    <message>
        <source>Payload</source>
        <translation>Inhalt</translation>
    </message>
</context>
<context>
    <name>TextBox</name>
    <message>
        <source>Too large to edit here. Only the beginning is shown, but the whole text is kept.</source>
        <translation>Zu groß, um ihn hier zu bearbeiten. Nur der Anfang wird gezeigt, aber der ganze Text bleibt erhalten.</translation>
    </message>
    <message>
        <source>Remove the text</source>
        <translation>Text entfernen</translation>
    </message>
</context>
<context>
    <name>TimeChip</name>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>%1 – %2</source>
        <translation>%1 – %2</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>seit %1</translation>
    </message>
    <message>
        <source>until %1</source>
        <translation>bis %1</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>14:03, 5 min ago, 2026-03-01</source>
        <translation>14:03, 5 min ago, 2026-03-01</translation>
    </message>
    <message>
        <source>To</source>
        <translation>Bis</translation>
    </message>
    <message>
        <source>now</source>
        <translation>jetzt</translation>
    </message>
    <message>
        <source>1 min</source>
        <translation>1 min</translation>
    </message>
    <message>
        <source>15 min</source>
        <translation>15 min</translation>
    </message>
    <message>
        <source>1 h</source>
        <translation>1 h</translation>
    </message>
    <message>
        <source>1 day</source>
        <translation>1 Tag</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Zeigen</translation>
    </message>
    <message>
        <source>Corrected time. New messages are not shown while “To” has a value.</source>
        <translation>Korrigierte Zeit. Neue Nachrichten erscheinen nicht, solange „Bis“ einen Wert hat.</translation>
    </message>
</context>
<context>
    <name>TimeStatsPanel</name>
    <message>
        <source>Synchronised</source>
        <translation>Abgeglichen</translation>
    </message>
    <message>
        <source>Successful</source>
        <translation>Gelungen</translation>
    </message>
    <message>
        <source>Skew acceptable</source>
        <translation>Gangfehler annehmbar</translation>
    </message>
    <message>
        <source>Corrections</source>
        <translation>Korrekturen</translation>
    </message>
    <message>
        <source>Method</source>
        <translation>Verfahren</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>Zurücksetzen</translation>
    </message>
    <message>
        <source>Resets the statistics; cluster time does not change</source>
        <translation>Setzt die Statistik zurück; die Clusterzeit ändert sich nicht</translation>
    </message>
    <message>
        <source>The statistics were reset. Cluster time did not change.</source>
        <translation>Die Statistik wurde zurückgesetzt. Die Clusterzeit hat sich nicht geändert.</translation>
    </message>
    <message>
        <source>Clock statistics</source>
        <translation>Statistik der Uhren</translation>
    </message>
    <message>
        <source>Synchronisations tried</source>
        <translation>Versuchte Abgleiche</translation>
    </message>
    <message>
        <source>Mean correction</source>
        <translation>Mittlere Korrektur</translation>
    </message>
    <message>
        <source>Largest correction</source>
        <translation>Größte Korrektur</translation>
    </message>
</context>
<context>
    <name>TimelinePage</name>
    <message>
        <source>The last %1, in cluster time.</source>
        <translation>Zeitraum: %1, in Clusterzeit.</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>Whole span</source>
        <translation>Ganze Spanne</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pause</translation>
    </message>
    <message>
        <source>Go live</source>
        <translation>Live gehen</translation>
    </message>
    <message>
        <source>60 s</source>
        <translation>60 s</translation>
    </message>
    <message>
        <source>5 min</source>
        <translation>5 min</translation>
    </message>
    <message>
        <source>15 min</source>
        <translation>15 min</translation>
    </message>
    <message>
        <source>24 h</source>
        <translation>24 h</translation>
    </message>
    <message>
        <source>How much time is shown</source>
        <translation>Wie viel Zeit zu sehen ist</translation>
    </message>
    <message>
        <source>messages per second, as the leader counts them</source>
        <translation>Nachrichten je Sekunde, wie der Leader sie zählt</translation>
    </message>
    <message>
        <source>Throughput</source>
        <translation>Durchsatz</translation>
    </message>
    <message>
        <source>from submission to acknowledgement, on the leader</source>
        <translation>vom Einreichen bis zur Bestätigung, beim Leader</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Latenz</translation>
    </message>
    <message>
        <source>entries a follower still lacks</source>
        <translation>Einträge, die einem Follower noch fehlen</translation>
    </message>
    <message>
        <source>Replication lag</source>
        <translation>Rückstand der Replikation</translation>
    </message>
    <message>
        <source>Clock offset</source>
        <translation>Uhrversatz</translation>
    </message>
    <message>
        <source>Routine events too</source>
        <translation>Auch Routine</translation>
    </message>
    <message>
        <source>%1 to %2. The charts are paused; new data is still recorded.</source>
        <translation>%1 bis %2. Die Diagramme sind angehalten; neue Daten werden weiter aufgezeichnet.</translation>
    </message>
    <message>
        <source>Pause the charts. New data is still recorded.</source>
        <translation>Die Diagramme anhalten. Neue Daten werden weiter aufgezeichnet.</translation>
    </message>
    <message>
        <source>Show new data as it arrives.</source>
        <translation>Neue Daten zeigen, sobald sie ankommen.</translation>
    </message>
    <message>
        <source>Asking the nodes for their history.</source>
        <translation>Der Verlauf wird von den Knoten geladen.</translation>
    </message>
    <message>
        <source>Data since %1.</source>
        <translation>Daten seit %1.</translation>
    </message>
    <message>
        <source>cluster time minus the node&apos;s clock, with its possible error</source>
        <translation>Clusterzeit minus Uhr des Knotens, mit möglichem Fehler</translation>
    </message>
</context>
<context>
    <name>Toast</name>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
</context>
<context>
    <name>TokenChange</name>
    <message>
        <source>Change the token %1</source>
        <translation>Das Token %1 ändern</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>Läuft ab</translation>
    </message>
    <message>
        <source>unchanged</source>
        <translation>unverändert</translation>
    </message>
    <message>
        <source>never</source>
        <translation>nie</translation>
    </message>
    <message>
        <source>in a day</source>
        <translation>in einem Tag</translation>
    </message>
    <message>
        <source>in 30 days</source>
        <translation>in 30 Tagen</translation>
    </message>
    <message>
        <source>in 90 days</source>
        <translation>in 90 Tagen</translation>
    </message>
    <message>
        <source>in a year</source>
        <translation>in einem Jahr</translation>
    </message>
    <message>
        <source>Refuse the previous secret from now on</source>
        <translation>Das vorige Geheimnis ab jetzt abweisen</translation>
    </message>
    <message>
        <source>Change the token</source>
        <translation>Token ändern</translation>
    </message>
    <message>
        <source>The new rights: %1. Removing a right ends the token&apos;s open streams.</source>
        <translation>Die neuen Rechte: %1. Wird ein Recht entzogen, enden die offenen Streams des Tokens.</translation>
    </message>
</context>
<context>
    <name>TokenLine</name>
    <message>
        <source>Del</source>
        <translation>Entf</translation>
    </message>
    <message>
        <source>Revoke %1</source>
        <translation>%1 widerrufen</translation>
    </message>
    <message>
        <source>never expires</source>
        <translation>unbefristet</translation>
    </message>
    <message>
        <source>expired %1</source>
        <translation>abgelaufen am %1</translation>
    </message>
    <message>
        <source>expires %1</source>
        <translation>läuft ab am %1</translation>
    </message>
    <message>
        <source>id space %1</source>
        <translation>Id-Raum %1</translation>
    </message>
    <message>
        <source>requests per second: %1</source>
        <translation>Anfragen je Sekunde: %1</translation>
    </message>
    <message>
        <source>connections: %1</source>
        <translation>Verbindungen: %1</translation>
    </message>
    <message>
        <source>subscriptions: %1</source>
        <translation>Abonnements: %1</translation>
    </message>
    <message>
        <source>queues: %1</source>
        <translation>Warteschlangen: %1</translation>
    </message>
    <message>
        <source>The previous secret works until %1.</source>
        <translation>Das vorige Geheimnis gilt bis %1.</translation>
    </message>
    <message>
        <source>created %1</source>
        <translation>ausgestellt am %1</translation>
    </message>
    <message>
        <source>Change %1</source>
        <translation>%1 ändern</translation>
    </message>
    <message>
        <source>Rotate %1</source>
        <translation>%1 erneuern</translation>
    </message>
    <message>
        <source>Usage and resources of %1</source>
        <translation>Nutzung und Besitz von %1</translation>
    </message>
</context>
<context>
    <name>TokenList</name>
    <message>
        <source>Tokens</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>Find a token</source>
        <translation>Token suchen</translation>
    </message>
    <message>
        <source>Create the first token…</source>
        <translation>Erstes Token ausstellen…</translation>
    </message>
    <message>
        <source>Everybody may do everything</source>
        <translation>Jeder darf alles</translation>
    </message>
    <message>
        <source>Nothing found</source>
        <translation>Nichts gefunden</translation>
    </message>
    <message>
        <source>This cluster has no tokens, so anyone who can reach it has full access. Once the first token exists, every request needs a token.</source>
        <translation>Dieser Cluster hat keine Token, daher hat jeder vollen Zugriff, der ihn erreicht. Ab dem ersten Token braucht jede Anfrage eines.</translation>
    </message>
</context>
<context>
    <name>TokenOnce</name>
    <message>
        <source>The new token of %1</source>
        <translation>Das neue Token von %1</translation>
    </message>
    <message>
        <source>Tokens (*.token)</source>
        <translation>Token (*.token)</translation>
    </message>
    <message>
        <source>Save the token</source>
        <translation>Token speichern</translation>
    </message>
    <message>
        <source>The token is saved. Only you can read the file.</source>
        <translation>Das Token ist gespeichert. Nur Sie können die Datei lesen.</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>The token is on the clipboard.</source>
        <translation>Das Token ist in der Zwischenablage.</translation>
    </message>
    <message>
        <source>This monitor uses it now, and keeps it in the keyring for &quot;%1&quot;.</source>
        <translation>Dieser Monitor benutzt es jetzt und behält es im Schlüsselbund für „%1“.</translation>
    </message>
    <message>
        <source>This monitor uses it now, and forgets it on exit.</source>
        <translation>Dieser Monitor benutzt es jetzt und vergisst es beim Beenden.</translation>
    </message>
    <message>
        <source>Use it here</source>
        <translation>Hier benutzen</translation>
    </message>
    <message>
        <source>This monitor uses it now, but does not need it for its embedded cluster.</source>
        <translation>Dieser Monitor benutzt es jetzt, braucht es für seinen eingebetteten Cluster aber nicht.</translation>
    </message>
    <message>
        <source>The connection ended before the cluster answered, so this token may not exist. Try it before you rely on it.</source>
        <translation>Die Verbindung endete vor der Antwort des Clusters, daher gibt es dieses Token vielleicht nicht. Probieren Sie es aus, bevor Sie sich darauf verlassen.</translation>
    </message>
</context>
<context>
    <name>TokenRights</name>
    <message>
        <source>It allows</source>
        <translation>Es erlaubt</translation>
    </message>
    <message>
        <source>to send messages to</source>
        <translation>Nachrichten zu senden an</translation>
    </message>
    <message>
        <source>to send under the names</source>
        <translation>zu senden unter den Namen</translation>
    </message>
    <message>
        <source>to read messages to</source>
        <translation>Nachrichten zu lesen an</translation>
    </message>
    <message>
        <source>to work on the queues and inboxes of</source>
        <translation>Warteschlangen und Posteingänge zu bearbeiten von</translation>
    </message>
    <message>
        <source>Separate names by commas. orders* stands for all names that begin with orders.</source>
        <translation>Trennen Sie Namen durch Kommas. orders* steht für alle Namen, die mit orders beginnen.</translation>
    </message>
    <message>
        <source>everything, even to create tokens</source>
        <translation>alles, auch Token auszustellen</translation>
    </message>
    <message>
        <source>to see status and metrics, as this monitor does</source>
        <translation>Status und Messwerte zu sehen, wie dieser Monitor</translation>
    </message>
    <message>
        <source>to publish to the topics</source>
        <translation>in diesen Topics zu veröffentlichen</translation>
    </message>
    <message>
        <source>to subscribe to the topics</source>
        <translation>diese Topics zu abonnieren</translation>
    </message>
    <message>
        <source>but never to use the topics</source>
        <translation>aber nie diese Topics zu nutzen</translation>
    </message>
    <message>
        <source>to manage the endpoints</source>
        <translation>diese Endpunkte zu verwalten</translation>
    </message>
    <message>
        <source>to deliver the events of all endpoints</source>
        <translation>die Ereignisse aller Endpunkte zuzustellen</translation>
    </message>
    <message>
        <source>to observe, and to make backups of all messages</source>
        <translation>zu beobachten und alle Nachrichten zu sichern</translation>
    </message>
    <message>
        <source>%1 (all topics that begin with $; needs the reach &quot;only MQTT&quot;)</source>
        <translation>%1 (alle Topics, die mit $ beginnen; braucht die Reichweite „nur MQTT“)</translation>
    </message>
    <message>
        <source>Separate topics by commas.</source>
        <translation>Trennen Sie Topics mit Kommas.</translation>
    </message>
    <message>
        <source>In a topic, + stands for one level, # for all below, %u for the user and %c for the client id.</source>
        <translation>In einem Topic steht + für eine Ebene, # für alles darunter, %u für den Benutzer und %c für die Client-ID.</translation>
    </message>
</context>
<context>
    <name>TokenRotation</name>
    <message>
        <source>Rotate the token %1</source>
        <translation>Das Token %1 erneuern</translation>
    </message>
    <message>
        <source>The token gets a new secret and keeps its rights. Give the new secret to its programs while the previous one still works.</source>
        <translation>Das Token bekommt ein neues Geheimnis und behält seine Rechte. Geben Sie das neue seinen Programmen, solange das vorige noch gilt.</translation>
    </message>
    <message>
        <source>This monitor switches to the new secret.</source>
        <translation>Dieser Monitor wechselt zum neuen Geheimnis.</translation>
    </message>
    <message>
        <source>The secret from before the last rotation still works. Another rotation invalidates it immediately.</source>
        <translation>Das Geheimnis von vor der letzten Erneuerung gilt noch. Eine weitere Erneuerung macht es sofort ungültig.</translation>
    </message>
    <message>
        <source>The previous secret works</source>
        <translation>Das vorige Geheimnis gilt</translation>
    </message>
    <message>
        <source>for an hour</source>
        <translation>eine Stunde</translation>
    </message>
    <message>
        <source>for a day</source>
        <translation>einen Tag</translation>
    </message>
    <message>
        <source>for a week</source>
        <translation>eine Woche</translation>
    </message>
    <message>
        <source>for a minute</source>
        <translation>eine Minute</translation>
    </message>
    <message>
        <source>Rotate the token</source>
        <translation>Token erneuern</translation>
    </message>
    <message>
        <source>It is not known whether the token has the new secret. Try again: a retry sets the same secret.</source>
        <translation>Ob das Token das neue Geheimnis hat, ist nicht bekannt. Versuchen Sie es noch einmal: Dabei wird dasselbe Geheimnis gesetzt.</translation>
    </message>
</context>
<context>
    <name>TokenTerms</name>
    <message>
        <source>Id space</source>
        <translation>Id-Raum</translation>
    </message>
    <message>
        <source>the common one</source>
        <translation>der gemeinsame</translation>
    </message>
    <message>
        <source>Requests per second</source>
        <translation>Anfragen je Sekunde</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
    <message>
        <source>Subscriptions</source>
        <translation>Abonnements</translation>
    </message>
    <message>
        <source>Queues</source>
        <translation>Warteschlangen</translation>
    </message>
    <message>
        <source>Enter a whole number.</source>
        <translation>Geben Sie eine ganze Zahl ein.</translation>
    </message>
    <message>
        <source>unlimited</source>
        <translation>unbegrenzt</translation>
    </message>
    <message>
        <source>Messages per second</source>
        <translation>Nachrichten je Sekunde</translation>
    </message>
    <message>
        <source>Shared subscriptions</source>
        <translation>Geteilte Abos</translation>
    </message>
</context>
<context>
    <name>TokenUse</name>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Requests per second</source>
        <translation>Anfragen je Sekunde</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
    <message>
        <source>Subscriptions</source>
        <translation>Abos</translation>
    </message>
    <message>
        <source>Requests since start</source>
        <translation>Anfragen seit Start</translation>
    </message>
    <message>
        <source>Refused since start</source>
        <translation>Abgelehnt seit Start</translation>
    </message>
    <message>
        <source>%1: requests per second %2, connections %3, subscriptions %4, refused %5</source>
        <translation>%1: Anfragen je Sekunde %2, Verbindungen %3, Abos %4, abgelehnt %5</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
</context>
<context>
    <name>TopBar</name>
    <message>
        <source>Cluster and its state</source>
        <translation>Cluster und sein Zustand</translation>
    </message>
    <message>
        <source>Refresh from every node (F5)</source>
        <translation>Von allen Knoten aktualisieren (F5)</translation>
    </message>
    <message>
        <source>Search pages and commands (Ctrl+K)</source>
        <translation>Seiten und Befehle suchen (Strg+K)</translation>
    </message>
    <message>
        <source>Stop refreshing (Ctrl+R)</source>
        <translation>Nicht mehr aktualisieren (Strg+R)</translation>
    </message>
    <message>
        <source>Refresh again (Ctrl+R)</source>
        <translation>Wieder aktualisieren (Strg+R)</translation>
    </message>
</context>
<context>
    <name>TopicPanel</name>
    <message>
        <source>Open topic</source>
        <translation>Geöffnetes Topic</translation>
    </message>
    <message>
        <source>Copy the topic</source>
        <translation>Topic kopieren</translation>
    </message>
    <message>
        <source>Delete the retained values of this branch</source>
        <translation>Retained-Werte dieses Zweigs löschen</translation>
    </message>
    <message>
        <source>Close the topic</source>
        <translation>Topic schließen</translation>
    </message>
    <message>
        <source>The cluster has no message for exactly this topic.</source>
        <translation>Der Cluster hat keine Nachricht für genau dieses Topic.</translation>
    </message>
    <message>
        <source>No value</source>
        <translation>Kein Wert</translation>
    </message>
    <message>
        <source>New subscribers get the retained value of %1.</source>
        <translation>Neue Abonnenten erhalten den Retained-Wert von %1.</translation>
    </message>
    <message>
        <source>History: the newest %1 values</source>
        <translation>Verlauf: die neuesten %1 Werte</translation>
    </message>
    <message numerus="yes">
        <source>History: %1 value(s)</source>
        <translation>
            <numerusform>Verlauf: %1 Wert</numerusform>
            <numerusform>Verlauf: %1 Werte</numerusform>
        </translation>
    </message>
    <message>
        <source>Follow the newest</source>
        <translation>Dem neuesten folgen</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Verlauf</translation>
    </message>
</context>
<context>
    <name>TopicPlot</name>
    <message>
        <source>Number to plot</source>
        <translation>Zahl für das Diagramm</translation>
    </message>
</context>
<context>
    <name>TopicRow</name>
    <message>
        <source>retained</source>
        <translation>Retained</translation>
    </message>
    <message>
        <source>Collapsed</source>
        <translation>Zugeklappt</translation>
    </message>
    <message>
        <source>Expanded</source>
        <translation>Aufgeklappt</translation>
    </message>
    <message numerus="yes">
        <source>%1 topic(s)</source>
        <translation>
            <numerusform>%1 Topic</numerusform>
            <numerusform>%1 Topics</numerusform>
        </translation>
    </message>
    <message>
        <source>last stored</source>
        <translation>zuletzt gespeichert</translation>
    </message>
</context>
<context>
    <name>TopicWords</name>
    <message>
        <source>(deleted)</source>
        <translation>(gelöscht)</translation>
    </message>
    <message>
        <source>(empty)</source>
        <translation>(leer)</translation>
    </message>
    <message>
        <source>(no client id)</source>
        <translation>(keine Client-ID)</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>Offline</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Abgewiesen</translation>
    </message>
    <message>
        <source>Online</source>
        <translation>Online</translation>
    </message>
    <message>
        <source>(anonymous clients)</source>
        <translation>(anonyme Clients)</translation>
    </message>
    <message>
        <source>* (every certificate)</source>
        <translation>* (jedes Zertifikat)</translation>
    </message>
</context>
<context>
    <name>TopicsPage</name>
    <message>
        <source>Topics</source>
        <translation>Topics</translation>
    </message>
    <message>
        <source>This branch has no retained value.</source>
        <translation>Dieser Zweig hat keinen Retained-Wert.</translation>
    </message>
    <message numerus="yes">
        <source>Delete %1 retained value(s)?</source>
        <translation>
            <numerusform>%1 Retained-Wert löschen?</numerusform>
            <numerusform>%1 Retained-Werte löschen?</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>The MQTT clients of all nodes, including offline and refused clients.</source>
        <translation>Die MQTT-Clients aller Knoten, auch getrennte und abgewiesene.</translation>
    </message>
    <message>
        <source>The last value of each topic, and its history.</source>
        <translation>Der letzte Wert jedes Topics, und sein Verlauf.</translation>
    </message>
    <message>
        <source>Devices</source>
        <translation>Geräte</translation>
    </message>
    <message>
        <source>Topics or devices</source>
        <translation>Topics oder Geräte</translation>
    </message>
    <message>
        <source>Publish…</source>
        <translation>Senden …</translation>
    </message>
    <message numerus="yes">
        <source>%1 retained value(s) deleted.</source>
        <translation>
            <numerusform>%1 Retained-Wert gelöscht.</numerusform>
            <numerusform>%1 Retained-Werte gelöscht.</numerusform>
        </translation>
    </message>
    <message>
        <source>This covers &quot;%1&quot; and all topics below it, including topics that a search hides. Subscribers get an empty message for each value.</source>
        <translation>Das betrifft „%1“ und alle Topics darunter, auch die, die eine Suche verbirgt. Abonnenten bekommen für jeden Wert eine leere Nachricht.</translation>
    </message>
    <message>
        <source>Who may log in by MQTT, and which topics they may use.</source>
        <translation>Wer sich per MQTT anmelden und welche Topics nutzen darf.</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>Benutzer</translation>
    </message>
</context>
<context>
    <name>TopicsPanel</name>
    <message>
        <source>Last values</source>
        <translation>Letzte Werte</translation>
    </message>
    <message>
        <source>Topics</source>
        <translation>Topics</translation>
    </message>
    <message numerus="yes">
        <source>%1 topic(s)</source>
        <translation>
            <numerusform>%1 Topic</numerusform>
            <numerusform>%1 Topics</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 topics</source>
        <translation>%1 von %2 Topics</translation>
    </message>
    <message>
        <source>%1, still reading…</source>
        <translation>%1, wird noch gelesen …</translation>
    </message>
    <message>
        <source>%1, catching up with newer values…</source>
        <translation>%1, neuere Werte werden nachgeholt …</translation>
    </message>
    <message>
        <source>Search topics</source>
        <translation>Topics suchen</translation>
    </message>
    <message>
        <source>Part of a name, or a filter such as home/+/lamp</source>
        <translation>Teil eines Namens, oder ein Filter wie home/+/lamp</translation>
    </message>
    <message>
        <source>Expand all</source>
        <translation>Alle aufklappen</translation>
    </message>
    <message>
        <source>Collapse all</source>
        <translation>Alle zuklappen</translation>
    </message>
    <message>
        <source>A topic appears here when something is published to it.</source>
        <translation>Ein Topic erscheint hier, sobald etwas an es gesendet wird.</translation>
    </message>
    <message>
        <source>Search for a shorter part of the name.</source>
        <translation>Suchen Sie nach einem kürzeren Teil des Namens.</translation>
    </message>
    <message>
        <source>No topics yet</source>
        <translation>Noch keine Topics</translation>
    </message>
    <message>
        <source>No topic matches</source>
        <translation>Kein Topic passt</translation>
    </message>
    <message>
        <source>The values may be outdated. %1</source>
        <translation>Die Werte können veraltet sein. %1</translation>
    </message>
    <message>
        <source>There are more topics than the tree can hold. Search with a filter, such as home/#.</source>
        <translation>Es gibt mehr Topics, als der Baum fasst. Suchen Sie mit einem Filter wie home/#.</translation>
    </message>
    <message>
        <source>Old retained values may be missing, because the token reads only some topics. Search with a filter that it may read, such as home/#.</source>
        <translation>Alte Retained-Werte können fehlen, weil das Token nur manche Topics liest. Suchen Sie mit einem Filter, den es lesen darf, etwa home/#.</translation>
    </message>
    <message>
        <source>Messages of QoS 0 without retain are not stored for %1, and do not show here.</source>
        <translation>Für %1 werden Nachrichten mit QoS 0 ohne Retain nicht gespeichert und erscheinen hier nicht.</translation>
    </message>
    <message>
        <source>%1: all retained, and all others since %2</source>
        <translation>%1: alle mit Retain, und alle anderen seit %2</translation>
    </message>
    <message>
        <source>Read further back</source>
        <translation>Weiter zurück lesen</translation>
    </message>
</context>
<context>
    <name>TourCard</name>
    <message>
        <source>Five minutes on a cluster of your own. You can leave at any time.</source>
        <translation>Fünf Minuten auf einem eigenen Cluster. Sie können jederzeit aufhören.</translation>
    </message>
    <message>
        <source>Take the tour</source>
        <translation>Rundgang machen</translation>
    </message>
    <message>
        <source>Send a message</source>
        <translation>Eine Nachricht senden</translation>
    </message>
    <message>
        <source>Kill the leader</source>
        <translation>Leader abschießen</translation>
    </message>
    <message>
        <source>Read the verdict</source>
        <translation>Das Urteil lesen</translation>
    </message>
    <message>
        <source>Start the tour</source>
        <translation>Rundgang beginnen</translation>
    </message>
    <message>
        <source>Run jobs</source>
        <translation>Aufträge ausführen</translation>
    </message>
    <message>
        <source>Receive and deliver webhooks</source>
        <translation>Webhooks empfangen und zustellen</translation>
    </message>
    <message>
        <source>Connect devices by MQTT</source>
        <translation>Geräte über MQTT verbinden</translation>
    </message>
</context>
<context>
    <name>TourPanel</name>
    <message>
        <source>Tour, step %1 of %2: %3</source>
        <translation>Rundgang, Schritt %1 von %2: %3</translation>
    </message>
    <message>
        <source>Leave the tour</source>
        <translation>Rundgang verlassen</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>Überspringen</translation>
    </message>
    <message>
        <source>Take me there</source>
        <translation>Dorthin</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Fertig</translation>
    </message>
    <message>
        <source>Send a message</source>
        <translation>Eine Nachricht senden</translation>
    </message>
    <message>
        <source>Copy as curl</source>
        <translation>Als curl kopieren</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Weiter</translation>
    </message>
</context>
<context>
    <name>TypedPayload</name>
    <message>
        <source>content_type must be a type such as text/csv</source>
        <translation>content_type muss ein Typ wie text/csv sein</translation>
    </message>
</context>
<context>
    <name>UnreadPanel</name>
    <message>
        <source>Unread</source>
        <translation>Ungelesen</translation>
    </message>
    <message>
        <source>since you opened the inbox</source>
        <translation>seit dem Öffnen</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
</context>
<context>
    <name>UserForm</name>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Change the user %1</source>
        <translation>Den Benutzer %1 ändern</translation>
    </message>
    <message>
        <source>New user</source>
        <translation>Neuer Benutzer</translation>
    </message>
    <message>
        <source>Remove the user…</source>
        <translation>Benutzer entfernen…</translation>
    </message>
    <message>
        <source>Remove the user %1?</source>
        <translation>Den Benutzer %1 entfernen?</translation>
    </message>
    <message>
        <source>The user&apos;s clients are disconnected, and their sessions are deleted with all subscriptions and waiting messages.</source>
        <translation>Die Clients des Benutzers werden getrennt, und ihre Sitzungen werden samt Abos und wartenden Nachrichten gelöscht.</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>The user is saved.</source>
        <translation>Der Benutzer ist gespeichert.</translation>
    </message>
    <message>
        <source>The user is removed.</source>
        <translation>Der Benutzer ist entfernt.</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Noch einmal versuchen</translation>
    </message>
    <message>
        <source>This user was removed while the form was open.</source>
        <translation>Jemand hat diesen Benutzer inzwischen entfernt.</translation>
    </message>
    <message>
        <source>This user exists. Choose it in the list.</source>
        <translation>Diesen Benutzer gibt es schon. Wählen Sie ihn in der Liste.</translation>
    </message>
    <message>
        <source>User name</source>
        <translation>Benutzername</translation>
    </message>
    <message>
        <source>empty: anonymous clients</source>
        <translation>leer: anonyme Clients</translation>
    </message>
    <message>
        <source>Logs in by</source>
        <translation>Anmeldung mit</translation>
    </message>
    <message>
        <source>password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>certificate</source>
        <translation>Zertifikat</translation>
    </message>
    <message>
        <source>password or certificate</source>
        <translation>Passwort oder Zertifikat</translation>
    </message>
    <message>
        <source>password and certificate</source>
        <translation>Passwort und Zertifikat</translation>
    </message>
    <message>
        <source>A leading wildcard reaches</source>
        <translation>Ein Platzhalter am Anfang erreicht</translation>
    </message>
    <message>
        <source>all messages</source>
        <translation>alle Nachrichten</translation>
    </message>
    <message>
        <source>only MQTT</source>
        <translation>nur MQTT</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>generate a new one</source>
        <translation>ein neues erzeugen</translation>
    </message>
    <message>
        <source>choose one</source>
        <translation>selbst wählen</translation>
    </message>
    <message>
        <source>unchanged</source>
        <translation>unverändert</translation>
    </message>
    <message>
        <source>generate one</source>
        <translation>erzeugen</translation>
    </message>
    <message>
        <source>Chosen password</source>
        <translation>Gewähltes Passwort</translation>
    </message>
    <message>
        <source>the one that the device has</source>
        <translation>das des Geräts</translation>
    </message>
    <message>
        <source>The new rights: %1.</source>
        <translation>Die neuen Rechte: %1.</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>A new password disconnects all clients of this user. They need the new password to reconnect.</source>
        <translation>Ein neues Passwort trennt alle Clients dieses Benutzers. Für eine neue Verbindung brauchen sie das neue Passwort.</translation>
    </message>
    <message>
        <source>Save the user</source>
        <translation>Benutzer speichern</translation>
    </message>
    <message>
        <source>not decided</source>
        <translation>nicht entschieden</translation>
    </message>
</context>
<context>
    <name>UsersView</name>
    <message>
        <source>password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>certificate</source>
        <translation>Zertifikat</translation>
    </message>
    <message>
        <source>either</source>
        <translation>eines von beiden</translation>
    </message>
    <message>
        <source>both</source>
        <translation>beides</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>Enter it on the device.</source>
        <translation>Geben Sie es am Gerät ein.</translation>
    </message>
    <message>
        <source>The password of %1</source>
        <translation>Das Passwort von %1</translation>
    </message>
    <message>
        <source>Create the first token…</source>
        <translation>Erstes Token ausstellen…</translation>
    </message>
    <message>
        <source>This cluster has no tokens, so it admits every client. Create a token before you add users.</source>
        <translation>Dieser Cluster hat keine Tokens und lässt daher jeden Client zu. Stellen Sie ein Token aus, bevor Sie Benutzer anlegen.</translation>
    </message>
    <message>
        <source>Search users</source>
        <translation>Benutzer suchen</translation>
    </message>
    <message>
        <source>Start the list at a name</source>
        <translation>Liste bei einem Namen beginnen</translation>
    </message>
    <message>
        <source>New user…</source>
        <translation>Neuer Benutzer…</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Login</source>
        <translation>Anmeldung</translation>
    </message>
    <message>
        <source>Rights</source>
        <translation>Rechte</translation>
    </message>
    <message>
        <source>A device logs in as a user, or with a token as its password.</source>
        <translation>Ein Gerät meldet sich als Benutzer an, oder mit einem Token als Passwort.</translation>
    </message>
    <message>
        <source>No user</source>
        <translation>Kein Benutzer</translation>
    </message>
    <message>
        <source>Choose a user to change its rights or its password, or to remove it.</source>
        <translation>Wählen Sie einen Benutzer, um seine Rechte oder sein Passwort zu ändern oder ihn zu entfernen.</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
</context>
<context>
    <name>ValueView</name>
    <message>
        <source>retained</source>
        <translation>Retained</translation>
    </message>
    <message>
        <source>deletes the retained value</source>
        <translation>löscht den Retained-Wert</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>von %1</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Unterschied</translation>
    </message>
    <message>
        <source>View of the value</source>
        <translation>Ansicht des Werts</translation>
    </message>
    <message>
        <source>No previous value</source>
        <translation>Kein voriger Wert</translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation>Unverändert</translation>
    </message>
    <message>
        <source>Copy the value in base64</source>
        <translation>Wert in Base64 kopieren</translation>
    </message>
    <message>
        <source>Copy the value</source>
        <translation>Wert kopieren</translation>
    </message>
    <message>
        <source>Lines of the value</source>
        <translation>Zeilen des Werts</translation>
    </message>
</context>
<context>
    <name>VariableButton</name>
    <message>
        <source>Variables</source>
        <translation>Variablen</translation>
    </message>
</context>
<context>
    <name>VariableList</name>
    <message>
        <source>Variables</source>
        <translation>Variablen</translation>
    </message>
    <message>
        <source>Name of a new variable</source>
        <translation>Name einer neuen Variable</translation>
    </message>
    <message>
        <source>name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Value of the new variable</source>
        <translation>Wert der neuen Variable</translation>
    </message>
    <message>
        <source>value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Add the variable</source>
        <translation>Variable hinzufügen</translation>
    </message>
    <message>
        <source>Use them in names and payloads. Each message gets new values.</source>
        <translation>Verwenden Sie sie in Namen und Inhalten. Jede Nachricht bekommt neue Werte.</translation>
    </message>
</context>
<context>
    <name>VariableRow</name>
    <message>
        <source>Insert %1</source>
        <translation>%1 einfügen</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
</context>
<context>
    <name>VerdictPanel</name>
    <message>
        <source>Verdict</source>
        <translation>Urteil</translation>
    </message>
    <message>
        <source>Copy the verdict and its evidence</source>
        <translation>Urteil und Belege kopieren</translation>
    </message>
    <message>
        <source>Verdict copied</source>
        <translation>Urteil kopiert</translation>
    </message>
    <message>
        <source>No verdict yet</source>
        <translation>Noch kein Urteil</translation>
    </message>
    <message>
        <source>acknowledged</source>
        <translation>bestätigt</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>verloren</translation>
    </message>
    <message>
        <source>duplicated</source>
        <translation>doppelt</translation>
    </message>
    <message>
        <source>reordered</source>
        <translation>vertauscht</translation>
    </message>
    <message>
        <source>%1 gaps</source>
        <translation>%1 Lücken</translation>
    </message>
    <message>
        <source>not needed</source>
        <translation>nicht nötig</translation>
    </message>
    <message>
        <source>longest wait</source>
        <translation>längstes Warten</translation>
    </message>
    <message>
        <source>to catch up</source>
        <translation>bis zum Aufholen</translation>
    </message>
    <message>
        <source>outcome unknown</source>
        <translation>Ausgang unbekannt</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>Belege</translation>
    </message>
    <message>
        <source>“Break it” sends messages while faults are active, then reads them back from every node. The verdict shows lost, duplicated and reordered messages, and the time without a leader.</source>
        <translation>„Stören“ sendet Nachrichten, während Fehler aktiv sind, und liest sie dann von jedem Knoten zurück. Das Urteil zeigt verlorene, doppelte und vertauschte Nachrichten und die Zeit ohne Leader.</translation>
    </message>
    <message>
        <source>Watch the election</source>
        <translation>Die Wahl ansehen</translation>
    </message>
    <message>
        <source>and %1 in async mode</source>
        <translation>und %1 im Modus async</translation>
    </message>
    <message>
        <source>until a new leader</source>
        <translation>bis zum neuen Leader</translation>
    </message>
</context>
<context>
    <name>VerdictWords</name>
    <message>
        <source>one more may fail</source>
        <translation>einer darf noch ausfallen</translation>
    </message>
    <message>
        <source>two more may fail</source>
        <translation>zwei dürfen noch ausfallen</translation>
    </message>
    <message>
        <source>three more may fail</source>
        <translation>drei dürfen noch ausfallen</translation>
    </message>
    <message>
        <source>%1 more may fail</source>
        <translation>%1 dürfen noch ausfallen</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 und %2</translation>
    </message>
    <message>
        <source>One node: %1 leads term %2. No other node has a copy.</source>
        <translation>Ein Knoten: %1 führt Term %2. Kein anderer Knoten hat eine Kopie.</translation>
    </message>
    <message>
        <source>%1 of %2 nodes, %3 leads term %4</source>
        <translation>%1 von %2 Knoten, %3 führt Term %4</translation>
    </message>
    <message>
        <source>%1, %2.</source>
        <translation>%1, %2.</translation>
    </message>
    <message>
        <source>%1. No further node may fail.</source>
        <translation>%1. Kein weiterer Knoten darf ausfallen.</translation>
    </message>
    <message>
        <source>%1 belongs to another cluster.</source>
        <translation>%1 gehört zu einem anderen Cluster.</translation>
    </message>
    <message>
        <source>%1 runs another version.</source>
        <translation>%1 läuft in einer anderen Version.</translation>
    </message>
    <message>
        <source>%1 refuses this monitor.</source>
        <translation>%1 weist diesen Monitor ab.</translation>
    </message>
    <message>
        <source>%1 is not a dsmsg node.</source>
        <translation>%1 ist kein dsmsg-Knoten.</translation>
    </message>
    <message>
        <source>%1 of %2 voters would be left, and %3 must hold a message.</source>
        <translation>%1 von %2 Stimmen blieben, und %3 müssen eine Nachricht haben.</translation>
    </message>
    <message>
        <source>Nothing could be committed until another voter comes back.</source>
        <translation>Nichts könnte festgeschrieben werden, bis ein weiterer stimmberechtigter Knoten zurückkommt.</translation>
    </message>
    <message>
        <source>Messages are still stored, but no further node may fail.</source>
        <translation>Nachrichten werden weiter gespeichert, aber kein weiterer Knoten darf ausfallen.</translation>
    </message>
    <message>
        <source>Messages are still stored, and %1.</source>
        <translation>Nachrichten werden weiter gespeichert, und %1.</translation>
    </message>
    <message>
        <source>The certificate of %1 is not trusted.</source>
        <translation>Dem Zertifikat von %1 wird nicht vertraut.</translation>
    </message>
</context>
<context>
    <name>WebhookLists</name>
    <message>
        <source>Incoming</source>
        <translation>Eingehend</translation>
    </message>
    <message>
        <source>Outgoing</source>
        <translation>Ausgehend</translation>
    </message>
    <message>
        <source>Hooks or endpoints</source>
        <translation>Hooks oder Endpunkte</translation>
    </message>
    <message>
        <source>Find a hook</source>
        <translation>Hook suchen</translation>
    </message>
    <message>
        <source>Find an endpoint</source>
        <translation>Endpunkt suchen</translation>
    </message>
    <message>
        <source>Find an endpoint by the start of its name</source>
        <translation>Endpunkt nach Namensanfang suchen</translation>
    </message>
    <message>
        <source>Worst first</source>
        <translation>Probleme zuerst</translation>
    </message>
    <message>
        <source>By name</source>
        <translation>Nach Name</translation>
    </message>
    <message>
        <source>Order of the endpoints</source>
        <translation>Reihenfolge der Endpunkte</translation>
    </message>
    <message>
        <source>New hook…</source>
        <translation>Neuer Hook …</translation>
    </message>
    <message>
        <source>New endpoint…</source>
        <translation>Neuer Endpunkt …</translation>
    </message>
    <message>
        <source>To see addresses and attempts, or to make changes, this token needs the right “endpoint”.</source>
        <translation>Um Adressen und Versuche zu sehen oder etwas zu ändern, braucht dieses Token das Recht „endpoint“.</translation>
    </message>
</context>
<context>
    <name>WebhookWords</name>
    <message>
        <source>No deliverer is running, so no event is sent. Start a dsmsg-bridge with to = &quot;endpoints&quot;.</source>
        <translation>Es läuft kein Zusteller, daher wird kein Ereignis gesendet. Starten Sie eine dsmsg-bridge mit to = &quot;endpoints&quot;.</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>Aktiv</translation>
    </message>
    <message>
        <source>Failing</source>
        <translation>Gestört</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>Angehalten</translation>
    </message>
    <message>
        <source>Disabled</source>
        <translation>Abgeschaltet</translation>
    </message>
    <message>
        <source>No deliverer</source>
        <translation>Kein Zusteller</translation>
    </message>
    <message>
        <source>Accepting</source>
        <translation>Nimmt an</translation>
    </message>
    <message>
        <source>Refusing</source>
        <translation>Weist ab</translation>
    </message>
    <message>
        <source>Queue paused</source>
        <translation>Angehalten</translation>
    </message>
    <message>
        <source>No event yet</source>
        <translation>Kein Ereignis</translation>
    </message>
    <message>
        <source>No answer</source>
        <translation>Keine Antwort</translation>
    </message>
    <message>
        <source>Due</source>
        <translation>Fällig</translation>
    </message>
    <message>
        <source>Being sent</source>
        <translation>Wird gesendet</translation>
    </message>
    <message>
        <source>Awaits a retry</source>
        <translation>Wird wiederholt</translation>
    </message>
    <message>
        <source>Blocked</source>
        <translation>Blockiert</translation>
    </message>
    <message>
        <source>Dead</source>
        <translation>Tot</translation>
    </message>
    <message>
        <source>Discarded</source>
        <translation>Verworfen</translation>
    </message>
    <message>
        <source>Delivered</source>
        <translation>Zugestellt</translation>
    </message>
</context>
<context>
    <name>WebhooksPage</name>
    <message>
        <source>Hooks receive signed events from other services, and store each event once.</source>
        <translation>Hooks empfangen signierte Ereignisse anderer Dienste und speichern jedes nur einmal.</translation>
    </message>
    <message>
        <source>Endpoints get the messages of their topics as signed webhooks.</source>
        <translation>Endpunkte bekommen die Nachrichten ihrer Topics als signierte Webhooks.</translation>
    </message>
    <message>
        <source>Webhooks</source>
        <translation>Webhooks</translation>
    </message>
    <message>
        <source>The secret of %1</source>
        <translation>Das Geheimnis von %1</translation>
    </message>
    <message>
        <source>Enter it at the source, which signs its events with it.</source>
        <translation>Geben Sie es bei der Quelle ein, die ihre Ereignisse damit signiert.</translation>
    </message>
    <message>
        <source>Give it to the receiver, which checks the signatures with it.</source>
        <translation>Geben Sie es dem Empfänger, der die Signaturen damit prüft.</translation>
    </message>
</context>
<context>
    <name>WelcomePage</name>
    <message>
        <source>Welcome</source>
        <translation>Willkommen</translation>
    </message>
    <message>
        <source>Messages that survive failures</source>
        <translation>Nachrichten, die Ausfälle überstehen</translation>
    </message>
    <message>
        <source>dsmsg runs work queues, receives and delivers webhooks, and is an MQTT broker. It keeps every acknowledged message on a majority of its nodes.</source>
        <translation>dsmsg betreibt Warteschlangen, empfängt und versendet Webhooks und ist ein MQTT-Broker. Jede bestätigte Nachricht liegt auf einer Mehrheit seiner Knoten.</translation>
    </message>
</context>
<context>
    <name>WhoAmI</name>
    <message>
        <source>Token &quot;%1&quot; allows: %2</source>
        <translation>Token „%1“ erlaubt: %2</translation>
    </message>
</context>
<context>
    <name>WorkConcerns</name>
    <message>
        <source>A token</source>
        <translation>Ein Token</translation>
    </message>
    <message>
        <source>The CA for peers</source>
        <translation>Die CA für Peers</translation>
    </message>
    <message>
        <source>The certificate authority</source>
        <translation>Die Zertifizierungsstelle</translation>
    </message>
    <message>
        <source>The peer certificate of %1</source>
        <translation>Das Peer-Zertifikat von %1</translation>
    </message>
    <message>
        <source>The certificate of %1</source>
        <translation>Das Zertifikat von %1</translation>
    </message>
    <message>
        <source>%1 expires in %2</source>
        <translation>%1 läuft in %2 ab</translation>
    </message>
    <message>
        <source>%1 has expired</source>
        <translation>%1 ist abgelaufen</translation>
    </message>
    <message>
        <source>The leader runs an older version</source>
        <translation>Der Leader hat eine ältere Version</translation>
    </message>
    <message>
        <source>The disk of %1 will be full in %2</source>
        <translation>Die Platte von %1 ist in %2 voll</translation>
    </message>
    <message>
        <source>1 disk filling up</source>
        <translation>1 Platte, die vollläuft</translation>
    </message>
    <message>
        <source>%1 disks filling up</source>
        <translation>%1 Platten, die volllaufen</translation>
    </message>
    <message>
        <source>The work is hidden from this token</source>
        <translation>Die Arbeit ist vor diesem Token verborgen</translation>
    </message>
    <message>
        <source>Nodes report problems with the work from version 1.1 on.</source>
        <translation>Knoten melden Probleme der Arbeit ab Version 1.1.</translation>
    </message>
    <message>
        <source>The leader does not report on the work</source>
        <translation>Der Leader berichtet nicht über die Arbeit</translation>
    </message>
    <message>
        <source>Only a part of the work can be seen</source>
        <translation>Nur ein Teil der Arbeit ist zu sehen</translation>
    </message>
</context>
<context>
    <name>WorkFindings</name>
    <message>
        <source>The bridge %1 is stuck</source>
        <translation>Die Brücke %1 stockt</translation>
    </message>
    <message>
        <source>1 stuck bridge</source>
        <translation>1 stockende Brücke</translation>
    </message>
    <message>
        <source>%1 stuck bridges</source>
        <translation>%1 stockende Brücken</translation>
    </message>
    <message>
        <source>The hook %1 is refusing its events</source>
        <translation>Der Hook %1 weist seine Ereignisse ab</translation>
    </message>
    <message>
        <source>%1 requests in a row.</source>
        <translation>%1 Anfragen in Folge.</translation>
    </message>
    <message>
        <source>1 hook refusing events</source>
        <translation>1 abweisender Hook</translation>
    </message>
    <message>
        <source>%1 hooks refusing events</source>
        <translation>%1 abweisende Hooks</translation>
    </message>
    <message>
        <source>No deliverer is sending events to endpoints</source>
        <translation>Kein Zusteller sendet Ereignisse an die Endpunkte</translation>
    </message>
    <message>
        <source>no deliverer</source>
        <translation>kein Zusteller</translation>
    </message>
    <message>
        <source>The endpoint %1 is disabled</source>
        <translation>Der Endpunkt %1 ist abgeschaltet</translation>
    </message>
    <message>
        <source>Waiting: %1.</source>
        <translation>Wartend: %1.</translation>
    </message>
    <message>
        <source>1 disabled endpoint</source>
        <translation>1 abgeschalteter Endpunkt</translation>
    </message>
    <message>
        <source>%1 disabled endpoints</source>
        <translation>%1 abgeschaltete Endpunkte</translation>
    </message>
    <message>
        <source>The endpoint %1 is failing</source>
        <translation>Der Endpunkt %1 schlägt fehl</translation>
    </message>
    <message>
        <source>%1 attempts in a row.</source>
        <translation>%1 Versuche in Folge.</translation>
    </message>
    <message>
        <source>1 failing endpoint</source>
        <translation>1 fehlschlagender Endpunkt</translation>
    </message>
    <message>
        <source>%1 failing endpoints</source>
        <translation>%1 fehlschlagende Endpunkte</translation>
    </message>
    <message>
        <source>The disk of %1 is too small for the room</source>
        <translation>Die Platte von %1 ist zu klein für den Raum</translation>
    </message>
    <message>
        <source>1 disk that is too small</source>
        <translation>1 zu kleine Platte</translation>
    </message>
    <message>
        <source>%1 disks that are too small</source>
        <translation>%1 zu kleine Platten</translation>
    </message>
    <message>
        <source>The room is full, and senders are refused</source>
        <translation>Der Raum ist voll, und Absender werden abgewiesen</translation>
    </message>
    <message>
        <source>a full room</source>
        <translation>ein voller Raum</translation>
    </message>
    <message>
        <source>Much of the room cannot be freed</source>
        <translation>Ein großer Teil des Raums lässt sich nicht freigeben</translation>
    </message>
    <message>
        <source>Share: %1 %.</source>
        <translation>Anteil: %1 %.</translation>
    </message>
    <message>
        <source>a room that is filling up</source>
        <translation>ein Raum, der sich füllt</translation>
    </message>
    <message>
        <source>The ids of removed messages fill the room</source>
        <translation>Die IDs entfernter Nachrichten füllen den Raum</translation>
    </message>
    <message>
        <source>too many ids</source>
        <translation>zu viele IDs</translation>
    </message>
    <message>
        <source>The endpoint %1 has lost events</source>
        <translation>Der Endpunkt %1 hat Ereignisse verloren</translation>
    </message>
    <message>
        <source>Lost: %1. Resume or remove the endpoint.</source>
        <translation>Verloren: %1. Setzen Sie den Endpunkt fort, oder entfernen Sie ihn.</translation>
    </message>
    <message>
        <source>1 lost event</source>
        <translation>1 verlorenes Ereignis</translation>
    </message>
    <message>
        <source>%1 lost events</source>
        <translation>%1 verlorene Ereignisse</translation>
    </message>
    <message>
        <source>The endpoint %1 has dead events</source>
        <translation>Der Endpunkt %1 hat tote Ereignisse</translation>
    </message>
    <message>
        <source>Failed: %1. They are not sent again until they are replayed.</source>
        <translation>Fehlgeschlagen: %1. Sie werden erst auf Wunsch erneut gesendet.</translation>
    </message>
    <message>
        <source>1 failed event</source>
        <translation>1 fehlgeschlagenes Ereignis</translation>
    </message>
    <message>
        <source>%1 failed events</source>
        <translation>%1 fehlgeschlagene Ereignisse</translation>
    </message>
    <message>
        <source>Dead jobs in %1</source>
        <translation>Tote Aufträge in %1</translation>
    </message>
    <message>
        <source>Dead: %1. They do not run again until they are revived.</source>
        <translation>Tot: %1. Sie laufen erst wieder, wenn sie wiederbelebt werden.</translation>
    </message>
    <message>
        <source>1 dead job</source>
        <translation>1 toter Auftrag</translation>
    </message>
    <message>
        <source>%1 dead jobs</source>
        <translation>%1 tote Aufträge</translation>
    </message>
    <message>
        <source>The jobs of %1 are failing</source>
        <translation>Die Aufträge von %1 schlagen fehl</translation>
    </message>
    <message>
        <source>1 queue with failing jobs</source>
        <translation>1 Warteschlange mit fehlschlagenden Aufträgen</translation>
    </message>
    <message>
        <source>%1 queues with failing jobs</source>
        <translation>%1 Warteschlangen mit fehlschlagenden Aufträgen</translation>
    </message>
    <message>
        <source>%1 has no workers</source>
        <translation>%1 hat keine Worker</translation>
    </message>
    <message>
        <source>1 queue without workers</source>
        <translation>1 Warteschlange ohne Worker</translation>
    </message>
    <message>
        <source>%1 queues without workers</source>
        <translation>%1 Warteschlangen ohne Worker</translation>
    </message>
    <message>
        <source>The backlog of %1 is growing</source>
        <translation>Der Rückstau von %1 wächst</translation>
    </message>
    <message>
        <source>It grows by %1 jobs per minute.</source>
        <translation>Er wächst um %1 Aufträge je Minute.</translation>
    </message>
    <message>
        <source>1 growing backlog</source>
        <translation>1 wachsender Rückstau</translation>
    </message>
    <message>
        <source>%1 growing backlogs</source>
        <translation>%1 wachsende Rückstaus</translation>
    </message>
    <message>
        <source>Jobs are waiting a long time in %1</source>
        <translation>Aufträge warten lange in %1</translation>
    </message>
    <message>
        <source>Waiting: %1. The oldest is %2 old.</source>
        <translation>Wartend: %1. Der älteste ist %2 alt.</translation>
    </message>
    <message>
        <source>1 queue with old jobs</source>
        <translation>1 Warteschlange mit alten Aufträgen</translation>
    </message>
    <message>
        <source>%1 queues with old jobs</source>
        <translation>%1 Warteschlangen mit alten Aufträgen</translation>
    </message>
    <message>
        <source>%1 cancels messages of devices</source>
        <translation>%1 bricht Nachrichten von Geräten ab</translation>
    </message>
    <message>
        <source>Cancelled: %1. Their MQTT user needs a right that names the topic.</source>
        <translation>Abgebrochen: %1. Ihr MQTT-Benutzer braucht ein Recht, das das Topic nennt.</translation>
    </message>
    <message>
        <source>1 queue that cancels messages of devices</source>
        <translation>1 Warteschlange, die Nachrichten von Geräten abbricht</translation>
    </message>
    <message>
        <source>%1 queues that cancel messages of devices</source>
        <translation>%1 Warteschlangen, die Nachrichten von Geräten abbrechen</translation>
    </message>
    <message>
        <source>Devices are refused repeatedly</source>
        <translation>Geräte werden immer wieder abgewiesen</translation>
    </message>
    <message>
        <source>1 refused device</source>
        <translation>1 abgewiesenes Gerät</translation>
    </message>
    <message>
        <source>%1 refused devices</source>
        <translation>%1 abgewiesene Geräte</translation>
    </message>
    <message>
        <source>Messages or subscriptions of devices are refused</source>
        <translation>Nachrichten oder Abonnements von Geräten werden abgewiesen</translation>
    </message>
    <message>
        <source>1 device with refused requests</source>
        <translation>1 Gerät mit abgewiesenen Anfragen</translation>
    </message>
    <message>
        <source>%1 devices with refused requests</source>
        <translation>%1 Geräte mit abgewiesenen Anfragen</translation>
    </message>
    <message>
        <source>Devices keep reconnecting</source>
        <translation>Geräte verbinden sich ständig neu</translation>
    </message>
    <message>
        <source>1 reconnecting device</source>
        <translation>1 Gerät, das sich ständig neu verbindet</translation>
    </message>
    <message>
        <source>%1 reconnecting devices</source>
        <translation>%1 Geräte, die sich ständig neu verbinden</translation>
    </message>
    <message>
        <source>Devices have missed removed messages</source>
        <translation>Geräte haben entfernte Nachrichten verpasst</translation>
    </message>
    <message>
        <source>1 device with missed messages</source>
        <translation>1 Gerät mit verpassten Nachrichten</translation>
    </message>
    <message>
        <source>%1 devices with missed messages</source>
        <translation>%1 Geräte mit verpassten Nachrichten</translation>
    </message>
    <message>
        <source>The inbox %1 is far behind</source>
        <translation>Der Posteingang %1 liegt weit zurück</translation>
    </message>
    <message>
        <source>%1 messages are unread, the first for %2.</source>
        <translation>%1 Nachrichten sind ungelesen, die erste seit %2.</translation>
    </message>
    <message>
        <source>1 inbox far behind</source>
        <translation>1 Posteingang weit zurück</translation>
    </message>
    <message>
        <source>%1 inboxes far behind</source>
        <translation>%1 Posteingänge weit zurück</translation>
    </message>
    <message>
        <source>The bridge %1 has set messages aside</source>
        <translation>Die Brücke %1 hat Nachrichten beiseitegelegt</translation>
    </message>
    <message>
        <source>Refused: %1.</source>
        <translation>Abgewiesen: %1.</translation>
    </message>
    <message>
        <source>1 message set aside</source>
        <translation>1 beiseitegelegte Nachricht</translation>
    </message>
    <message>
        <source>%1 messages set aside</source>
        <translation>%1 beiseitegelegte Nachrichten</translation>
    </message>
    <message>
        <source>%1 is paused</source>
        <translation>%1 ist angehalten</translation>
    </message>
    <message>
        <source>%1 more of this kind</source>
        <translation>%1 weitere dieser Art</translation>
    </message>
    <message>
        <source>more than %1</source>
        <translation>mehr als %1</translation>
    </message>
    <message>
        <source>Waiting: %1, the oldest for %2. Start dsmsg-bridge.</source>
        <translation>Wartend: %1, das älteste seit %2. Starten Sie dsmsg-bridge.</translation>
    </message>
    <message>
        <source>At least %1 attempts have failed.</source>
        <translation>Mindestens %1 Versuche sind fehlgeschlagen.</translation>
    </message>
    <message>
        <source>Too few nodes can store messages</source>
        <translation>Zu wenige Knoten können Nachrichten speichern</translation>
    </message>
    <message>
        <source>%1 has no leader</source>
        <translation>%1 hat keinen Leader</translation>
    </message>
    <message>
        <source>%1 is damaged</source>
        <translation>%1 ist beschädigt</translation>
    </message>
    <message>
        <source>1 damaged node</source>
        <translation>1 beschädigter Knoten</translation>
    </message>
    <message>
        <source>%1 damaged nodes</source>
        <translation>%1 beschädigte Knoten</translation>
    </message>
    <message>
        <source>%1 has stopped writing</source>
        <translation>%1 schreibt nicht mehr</translation>
    </message>
    <message>
        <source>%1 has stopped applying entries</source>
        <translation>%1 wendet keine Einträge mehr an</translation>
    </message>
    <message>
        <source>%1 and its peers belong to different clusters</source>
        <translation>%1 und seine Nachbarn gehören zu verschiedenen Clustern</translation>
    </message>
    <message>
        <source>1 node of another cluster</source>
        <translation>1 Knoten eines anderen Clusters</translation>
    </message>
    <message>
        <source>%1 nodes of other clusters</source>
        <translation>%1 Knoten anderer Cluster</translation>
    </message>
    <message>
        <source>The next failure stops the cluster</source>
        <translation>Der nächste Ausfall hält den Cluster an</translation>
    </message>
    <message>
        <source>The cluster survives fewer failures</source>
        <translation>Der Cluster übersteht weniger Ausfälle</translation>
    </message>
    <message>
        <source>%1 is unreachable</source>
        <translation>%1 ist nicht erreichbar</translation>
    </message>
    <message>
        <source>%1 was removed, but is still running</source>
        <translation>%1 wurde entfernt, läuft aber noch</translation>
    </message>
    <message>
        <source>%1 has a different replication mode</source>
        <translation>%1 hat einen anderen Replikationsmodus</translation>
    </message>
    <message>
        <source>1 node with a different mode</source>
        <translation>1 Knoten mit anderem Modus</translation>
    </message>
    <message>
        <source>%1 nodes with a different mode</source>
        <translation>%1 Knoten mit anderem Modus</translation>
    </message>
    <message>
        <source>%1 has a different quorum</source>
        <translation>%1 hat ein anderes Quorum</translation>
    </message>
    <message>
        <source>1 node with a different quorum</source>
        <translation>1 Knoten mit anderem Quorum</translation>
    </message>
    <message>
        <source>%1 nodes with a different quorum</source>
        <translation>%1 Knoten mit anderem Quorum</translation>
    </message>
    <message>
        <source>%1 is running out of disk space</source>
        <translation>Auf %1 wird der Platz knapp</translation>
    </message>
    <message>
        <source>1 disk filling up</source>
        <translation>1 Platte, die vollläuft</translation>
    </message>
    <message>
        <source>%1 disks filling up</source>
        <translation>%1 Platten, die volllaufen</translation>
    </message>
    <message>
        <source>The limit %1 is nearly reached</source>
        <translation>Die Grenze %1 ist fast erreicht</translation>
    </message>
    <message>
        <source>1 limit that is nearly reached</source>
        <translation>1 fast erreichte Grenze</translation>
    </message>
    <message>
        <source>%1 limits that are nearly reached</source>
        <translation>%1 fast erreichte Grenzen</translation>
    </message>
    <message>
        <source>The bridge %1 has missed messages</source>
        <translation>Die Brücke %1 hat Nachrichten verpasst</translation>
    </message>
    <message>
        <source>Missed: %1.</source>
        <translation>Verpasst: %1.</translation>
    </message>
    <message>
        <source>1 missed message</source>
        <translation>1 verpasste Nachricht</translation>
    </message>
    <message>
        <source>%1 missed messages</source>
        <translation>%1 verpasste Nachrichten</translation>
    </message>
    <message>
        <source>The quota %1 is full, and refuses senders</source>
        <translation>Das Kontingent %1 ist voll und weist Absender ab</translation>
    </message>
    <message>
        <source>1 full quota</source>
        <translation>1 volles Kontingent</translation>
    </message>
    <message>
        <source>%1 full quotas</source>
        <translation>%1 volle Kontingente</translation>
    </message>
    <message>
        <source>Schedules of %1 are late</source>
        <translation>Zeitpläne von %1 sind verspätet</translation>
    </message>
    <message>
        <source>Late schedules: %1.</source>
        <translation>Verspätete Zeitpläne: %1.</translation>
    </message>
    <message>
        <source>1 queue with late schedules</source>
        <translation>1 Warteschlange mit verspäteten Zeitplänen</translation>
    </message>
    <message>
        <source>%1 queues with late schedules</source>
        <translation>%1 Warteschlangen mit verspäteten Zeitplänen</translation>
    </message>
    <message>
        <source>Devices can read or forge jobs and events</source>
        <translation>Geräte können Aufträge und Ereignisse lesen oder fälschen</translation>
    </message>
    <message>
        <source>1 MQTT user with too much access</source>
        <translation>1 MQTT-Benutzer mit zu weitem Zugriff</translation>
    </message>
    <message>
        <source>%1 MQTT users with too much access</source>
        <translation>%1 MQTT-Benutzer mit zu weitem Zugriff</translation>
    </message>
    <message>
        <source>Held jobs in %1</source>
        <translation>Zurückgehaltene Aufträge in %1</translation>
    </message>
    <message>
        <source>Held: %1. They wait for a job that has not succeeded.</source>
        <translation>Zurückgehalten: %1. Sie warten auf einen Auftrag, der nicht erfolgreich war.</translation>
    </message>
    <message>
        <source>1 held job</source>
        <translation>1 zurückgehaltener Auftrag</translation>
    </message>
    <message>
        <source>%1 held jobs</source>
        <translation>%1 zurückgehaltene Aufträge</translation>
    </message>
    <message>
        <source>%1 was killed or lost power during this period</source>
        <translation>%1 wurde in diesem Zeitraum abgebrochen oder verlor den Strom</translation>
    </message>
    <message>
        <source>%1 was stopped</source>
        <translation>%1 wurde angehalten</translation>
    </message>
    <message>
        <source>The backups have stopped</source>
        <translation>Die Sicherungen bleiben aus</translation>
    </message>
    <message>
        <source>Others can add unsigned jobs to the hook %1</source>
        <translation>Andere können dem Hook %1 unsignierte Aufträge hinzufügen</translation>
    </message>
    <message>
        <source>1 hook that is not exclusive</source>
        <translation>1 Hook, der nicht exklusiv ist</translation>
    </message>
    <message>
        <source>%1 hooks that are not exclusive</source>
        <translation>%1 Hooks, die nicht exklusiv sind</translation>
    </message>
    <message>
        <source>Messages of devices are too large or invalid</source>
        <translation>Nachrichten von Geräten sind zu groß oder ungültig</translation>
    </message>
    <message>
        <source>1 device with rejected messages</source>
        <translation>1 Gerät mit abgelehnten Nachrichten</translation>
    </message>
    <message>
        <source>%1 devices with rejected messages</source>
        <translation>%1 Geräte mit abgelehnten Nachrichten</translation>
    </message>
    <message>
        <source>Devices do not get the messages of programs</source>
        <translation>Geräte erhalten die Nachrichten von Programmen nicht</translation>
    </message>
    <message>
        <source>1 device with withheld messages</source>
        <translation>1 Gerät mit vorenthaltenen Nachrichten</translation>
    </message>
    <message>
        <source>%1 devices with withheld messages</source>
        <translation>%1 Geräte mit vorenthaltenen Nachrichten</translation>
    </message>
</context>
<context>
    <name>WorkHealth</name>
    <message>
        <source>Without a leader it is unknown whether the work is being done.</source>
        <translation>Ohne Leader ist unbekannt, ob die Arbeit erledigt wird.</translation>
    </message>
    <message>
        <source>Whether the work is being done is hidden from this token.</source>
        <translation>Ob die Arbeit erledigt wird, ist diesem Token verborgen.</translation>
    </message>
    <message>
        <source>Whether the work is being done is unknown.</source>
        <translation>Ob die Arbeit erledigt wird, ist unbekannt.</translation>
    </message>
    <message>
        <source>Asking the leader about the work.</source>
        <translation>Der Leader wird nach der Arbeit gefragt.</translation>
    </message>
    <message>
        <source>No problem with the work is known, but a part of the work cannot be seen.</source>
        <translation>Es ist kein Problem mit der Arbeit bekannt, aber ein Teil der Arbeit ist nicht zu sehen.</translation>
    </message>
    <message>
        <source>Jobs wait in a paused queue. The other work is being done.</source>
        <translation>Aufträge warten in einer angehaltenen Warteschlange. Die übrige Arbeit wird erledigt.</translation>
    </message>
    <message>
        <source>No job is waiting</source>
        <translation>Kein Auftrag wartet</translation>
    </message>
    <message>
        <source>1 job is waiting</source>
        <translation>1 Auftrag wartet</translation>
    </message>
    <message>
        <source>%1 jobs are waiting</source>
        <translation>%1 Aufträge warten</translation>
    </message>
    <message>
        <source>The work needs attention: %1.</source>
        <translation>Die Arbeit braucht Aufmerksamkeit: %1.</translation>
    </message>
    <message>
        <source>When last seen, the work needed attention: %1.</source>
        <translation>Zuletzt brauchte die Arbeit Aufmerksamkeit: %1.</translation>
    </message>
    <message>
        <source>The nodes are healthy.</source>
        <translation>Die Knoten sind gesund.</translation>
    </message>
    <message>
        <source>Nothing is wrong with queues, webhooks or devices.</source>
        <translation>Mit Warteschlangen, Webhooks und Geräten ist alles in Ordnung.</translation>
    </message>
    <message>
        <source>The work is being done. %1 in the queues with a worker or settings, and none is dead.</source>
        <translation>Die Arbeit wird erledigt. %1 in den Warteschlangen mit Worker oder Einstellungen, und keiner ist tot.</translation>
    </message>
    <message>
        <source>The cluster needs attention: %1.</source>
        <translation>Der Cluster braucht Aufmerksamkeit: %1.</translation>
    </message>
</context>
<context>
    <name>WorkersPanel</name>
    <message>
        <source>Workers</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>without a name</source>
        <translation>ohne Namen</translation>
    </message>
    <message>
        <source>No worker has a job now.</source>
        <translation>Kein Worker hat gerade einen Auftrag.</translation>
    </message>
    <message numerus="yes">
        <source>%1 job(s) for %2</source>
        <translation>
            <numerusform>%1 Auftrag seit %2</numerusform>
            <numerusform>%1 Aufträge seit %2</numerusform>
        </translation>
    </message>
    <message>
        <source>No worker has asked for jobs in the last 5 minutes.</source>
        <translation>In den letzten 5 Minuten hat kein Worker nach Aufträgen gefragt.</translation>
    </message>
    <message>
        <source>idle, asked %1 ago</source>
        <translation>untätig, fragte vor %1</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::Alerts</name>
    <message>
        <source>No leader</source>
        <translation>Kein Leader</translation>
    </message>
    <message>
        <source>The nodes are electing a new leader.</source>
        <translation>Die Knoten wählen einen neuen Leader.</translation>
    </message>
    <message>
        <source>There is a leader again</source>
        <translation>Es gibt wieder einen Leader</translation>
    </message>
    <message>
        <source>%1 leads term %2. Messages are accepted again.</source>
        <translation>%1 führt Term %2. Nachrichten werden wieder angenommen.</translation>
    </message>
    <message>
        <source>Messages cannot be stored</source>
        <translation>Nachrichten können nicht gespeichert werden</translation>
    </message>
    <message>
        <source>Something needs attention</source>
        <translation>Etwas braucht Aufmerksamkeit</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::ApiCall</name>
    <message>
        <source>%1 did not answer: %2.</source>
        <translation>%1 hat nicht geantwortet: %2.</translation>
    </message>
    <message>
        <source>%1 says: %2 (HTTP %3)</source>
        <translation>%1 sagt: %2 (HTTP %3)</translation>
    </message>
    <message>
        <source>%1 answered with HTTP %2.</source>
        <translation>%1 antwortete mit HTTP %2.</translation>
    </message>
    <message>
        <source>Each node redirects the request to another one. There may be no leader now: try again in a moment.</source>
        <translation>Jeder Knoten leitet die Anfrage an einen anderen weiter. Vielleicht gibt es gerade keinen Leader: Versuchen Sie es gleich noch einmal.</translation>
    </message>
    <message>
        <source>The request was not sent, because no node answers. Check that the nodes are running.</source>
        <translation>Die Anfrage wurde nicht gesendet, weil kein Knoten antwortet. Prüfen Sie, ob die Knoten laufen.</translation>
    </message>
    <message>
        <source>The request may still take effect.</source>
        <translation>Die Anfrage kann trotzdem noch wirken.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::ClockRows</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::ClusterMonitor</name>
    <message>
        <source>Not connected.</source>
        <translation>Nicht verbunden.</translation>
    </message>
    <message>
        <source>%1 is not the leader: it redirected the request to %2.</source>
        <translation>%1 ist nicht der Leader und hat die Anfrage an %2 umgeleitet.</translation>
    </message>
    <message>
        <source>As last seen: %1</source>
        <translation>Zuletzt gesehen: %1</translation>
    </message>
    <message>
        <source>Connecting to %1.</source>
        <translation>Verbinde mit %1.</translation>
    </message>
    <message>
        <source>Every node streams its events.</source>
        <translation>Jeder Knoten meldet laufend seine Ereignisse.</translation>
    </message>
    <message>
        <source>Some event streams are not open; those nodes are polled every 3.5 s.</source>
        <translation>Einige Ereignisströme sind nicht offen; diese Knoten werden alle 3,5 s abgefragt.</translation>
    </message>
    <message>
        <source>Auto-refresh is off.</source>
        <translation>Automatisches Aktualisieren ist aus.</translation>
    </message>
    <message>
        <source>No answer from %1.</source>
        <translation>Keine Antwort von %1.</translation>
    </message>
    <message>
        <source>Nothing has been heard from the cluster for more than 2 s. These are the last known values.</source>
        <translation>Seit mehr als 2 s war vom Cluster nichts zu hören. Dies sind die letzten bekannten Werte.</translation>
    </message>
    <message>
        <source>Auto-refresh is off. These are the last known values.</source>
        <translation>Automatisches Aktualisieren ist aus. Dies sind die letzten bekannten Werte.</translation>
    </message>
    <message>
        <source>No node can be reached. Are they running, and are the addresses right?</source>
        <translation>Kein Knoten ist erreichbar. Laufen sie, und stimmen die Adressen?</translation>
    </message>
    <message>
        <source>The nodes now belong to a different cluster. Connect again to see it.</source>
        <translation>Die Knoten gehören jetzt zu einem anderen Cluster. Verbinden Sie sich neu, um ihn zu sehen.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>It belongs to cluster %1, the others to %2. Remove it from the list, or connect to its own cluster.</source>
        <translation>Er gehört zum Cluster %1, die anderen zu %2. Nehmen Sie ihn aus der Liste, oder verbinden Sie sich mit seinem eigenen Cluster.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::Correction</name>
    <message>
        <source>It stays as it is, accurate to ± %1.</source>
        <translation>Er bleibt, wie er ist, genau auf ± %1.</translation>
    </message>
    <message>
        <source>Moved later by %1, accurate to ± %2.</source>
        <translation>Um %1 später gelegt, genau auf ± %2.</translation>
    </message>
    <message>
        <source>Moved earlier by %1, accurate to ± %2.</source>
        <translation>Um %1 früher gelegt, genau auf ± %2.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::DraftImport</name>
    <message>
        <source>%1 of %2 stored</source>
        <translation>%1 von %2 gespeichert</translation>
    </message>
    <message>
        <source>%1 of them were stored before</source>
        <translation>%1 davon waren schon gespeichert</translation>
    </message>
    <message>
        <source>%1 acknowledged before majority</source>
        <translation>%1 vor der Mehrheit bestätigt</translation>
    </message>
    <message>
        <source>%1 not stored</source>
        <translation>%1 nicht gespeichert</translation>
    </message>
    <message>
        <source>%1 may be stored</source>
        <translation>%1 vielleicht gespeichert</translation>
    </message>
    <message>
        <source>%1 not sent</source>
        <translation>%1 nicht gesendet</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::EmbeddedCluster</name>
    <message>
        <source>%1 did not start: %2</source>
        <translation>%1 ist nicht gestartet: %2</translation>
    </message>
    <message>
        <source>Could not delete all of %1. Delete it by hand.</source>
        <translation>%1 ließ sich nicht ganz löschen. Bitte von Hand löschen.</translation>
    </message>
    <message>
        <source>Finding free ports</source>
        <translation>Freie Ports werden gesucht</translation>
    </message>
    <message>
        <source>Starting: %1 of %2 nodes are up</source>
        <translation>Start: %1 von %2 Knoten laufen</translation>
    </message>
    <message>
        <source>Stopping</source>
        <translation>Hält an</translation>
    </message>
    <message>
        <source>Tidying up</source>
        <translation>Wird aufgeräumt</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::EmbeddedNode</name>
    <message>
        <source>Its storage failed, so it serves reads only. Restart it. %1</source>
        <translation>Sein Speicher ist ausgefallen, daher bedient er nur Lesezugriffe. Starten Sie ihn neu. %1</translation>
    </message>
    <message>
        <source>Its data was damaged and set aside; it catches up from the others. %1</source>
        <translation>Seine Daten waren beschädigt und wurden beiseitegelegt; er holt von den anderen auf. %1</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Angehalten</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>Startet</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>Läuft</translation>
    </message>
    <message>
        <source>Read-only</source>
        <translation>Nur lesend</translation>
    </message>
    <message>
        <source>Being killed</source>
        <translation>Wird abgeschossen</translation>
    </message>
    <message>
        <source>Stopping</source>
        <translation>Hält an</translation>
    </message>
    <message>
        <source>Killed</source>
        <translation>Abgeschossen</translation>
    </message>
    <message>
        <source>Did not start</source>
        <translation>Nicht gestartet</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::Example</name>
    <message>
        <source>The example cannot start: %1</source>
        <translation>Das Beispiel kann nicht starten: %1</translation>
    </message>
    <message>
        <source>The example delivers no webhooks while events for other receivers wait. Start dsmsg-bridge to deliver those.</source>
        <translation>Das Beispiel stellt keine Webhooks zu, solange Ereignisse für andere Empfänger warten. Starten Sie dsmsg-bridge, um diese zuzustellen.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::FaultLab</name>
    <message>
        <source>it was started without --fault-injection</source>
        <translation>er wurde ohne --fault-injection gestartet</translation>
    </message>
    <message>
        <source>it answered %1</source>
        <translation>er antwortete %1</translation>
    </message>
    <message>
        <source>%1 does not accept the fault: %2.</source>
        <translation>%1 nimmt den Fehler nicht an: %2.</translation>
    </message>
    <message>
        <source>%1 cannot be healed: %2.</source>
        <translation>%1 lässt sich nicht heilen: %2.</translation>
    </message>
    <message>
        <source>Only nodes of the local cluster can be killed from here.</source>
        <translation>Nur Knoten des lokalen Clusters lassen sich von hier abschießen.</translation>
    </message>
    <message>
        <source>Faults cannot be injected into %1. Start it with --fault-injection, or use a local cluster, which always allows them.</source>
        <translation>In %1 lassen sich keine Fehler einspeisen. Starten Sie ihn mit --fault-injection, oder nehmen Sie einen lokalen Cluster, der sie immer zulässt.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::Graphics</name>
    <message>
        <source>in software, without OpenGL</source>
        <translation>in Software, ohne OpenGL</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::Identity</name>
    <message>
        <source>Sending needs the right &quot;send&quot;, which the token &quot;%1&quot; does not have.</source>
        <translation>Zum Senden ist das Recht „send“ nötig, das dem Token „%1“ fehlt.</translation>
    </message>
    <message>
        <source>Reading messages needs the right &quot;read&quot;, which the token &quot;%1&quot; does not have.</source>
        <translation>Zum Lesen von Nachrichten ist das Recht „read“ nötig, das dem Token „%1“ fehlt.</translation>
    </message>
    <message>
        <source>Changes need the right &quot;administer&quot;, which the token &quot;%1&quot; does not have.</source>
        <translation>Für Änderungen ist das Recht „administer“ nötig, das dem Token „%1“ fehlt.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::Keyring</name>
    <message>
        <source>The desktop&apos;s keyring cannot be used (%1). The token is forgotten when the program ends.</source>
        <translation>Der Schlüsselbund der Arbeitsumgebung ist nicht verfügbar (%1). Das Token wird vergessen, wenn das Programm endet.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::LabJudge</name>
    <message>
        <source>No node knows a leader. Wait until there is one.</source>
        <translation>Kein Knoten kennt einen Leader. Warten Sie, bis es einen gibt.</translation>
    </message>
    <message>
        <source>The check needs every node, but one does not answer (%1). Start it, or press “Heal all”.</source>
        <translation>Die Prüfung braucht jeden Knoten, aber einer antwortet nicht (%1). Starten Sie ihn, oder drücken Sie „Alles heilen“.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::LabRun</name>
    <message>
        <source>Everything healed</source>
        <translation>Alles geheilt</translation>
    </message>
    <message>
        <source>there was no leader</source>
        <translation>es gab keinen Leader</translation>
    </message>
    <message>
        <source>there is no such node</source>
        <translation>einen solchen Knoten gibt es nicht</translation>
    </message>
    <message>
        <source>%1 is gone</source>
        <translation>%1 ist weg</translation>
    </message>
    <message>
        <source>only nodes of the local cluster can be killed and started</source>
        <translation>nur Knoten des lokalen Clusters lassen sich abschießen und starten</translation>
    </message>
    <message>
        <source>%1 killed</source>
        <translation>%1 abgeschossen</translation>
    </message>
    <message>
        <source>%1 started again</source>
        <translation>%1 wieder gestartet</translation>
    </message>
    <message>
        <source>%1 leads term %2</source>
        <translation>%1 führt Term %2</translation>
    </message>
    <message>
        <source>Healing, and waiting until every node is back</source>
        <translation>Heilen und warten, bis jeder Knoten zurück ist</translation>
    </message>
    <message>
        <source>Reading every message back from every node</source>
        <translation>Jede Nachricht wird von jedem Knoten zurückgelesen</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Fertig</translation>
    </message>
    <message>
        <source>Done, everything healed</source>
        <translation>Fertig, alles geheilt</translation>
    </message>
    <message>
        <source>Cancelled, everything healed</source>
        <translation>Abgebrochen, alles geheilt</translation>
    </message>
    <message>
        <source>Did not run</source>
        <translation>Lief nicht</translation>
    </message>
    <message>
        <source>Reading the state of every node</source>
        <translation>Der Zustand jedes Knotens wird gelesen</translation>
    </message>
    <message>
        <source>Running the steps under load</source>
        <translation>Die Schritte laufen unter Last</translation>
    </message>
    <message>
        <source>Running the steps</source>
        <translation>Die Schritte laufen</translation>
    </message>
    <message>
        <source>there are workers only under load</source>
        <translation>Worker gibt es nur unter Last</translation>
    </message>
    <message>
        <source>Half of the workers stopped</source>
        <translation>Die Hälfte der Worker angehalten</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::LinkMatrix</name>
    <message>
        <source>%1 itself</source>
        <translation>%1 selbst</translation>
    </message>
    <message>
        <source>%1 reaches %2.</source>
        <translation>%1 erreicht %2.</translation>
    </message>
    <message>
        <source>%1 does not reach %2: cut by a fault of %3.</source>
        <translation>%1 erreicht %2 nicht: getrennt durch einen Fehler auf %3.</translation>
    </message>
    <message>
        <source>%1 reaches %2, %3 ms late.</source>
        <translation>%1 erreicht %2, %3 ms verspätet.</translation>
    </message>
    <message>
        <source>%1 does not answer, so it is unknown whether %2 reaches it.</source>
        <translation>%1 antwortet nicht, daher ist unbekannt, ob %2 ihn erreicht.</translation>
    </message>
    <message>
        <source>%1 reaches %2, but %3 % of the messages are lost.</source>
        <translation>%1 erreicht %2, aber %3 % der Nachrichten gehen verloren.</translation>
    </message>
    <message>
        <source>%1 hears nothing from %2, and the cause is not an injected fault.</source>
        <translation>%1 hört nichts von %2, und die Ursache ist kein eingespeister Fehler.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::LoadGenerator</name>
    <message>
        <source>The message on the left cannot be sent: %1</source>
        <translation>Die Nachricht links kann nicht gesendet werden: %1</translation>
    </message>
    <message>
        <source>%1 of %2 messages acknowledged</source>
        <translation>%1 von %2 Nachrichten bestätigt</translation>
    </message>
    <message>
        <source>%1 of them before majority</source>
        <translation>%1 davon vor der Mehrheit</translation>
    </message>
    <message>
        <source>%1 not stored</source>
        <translation>%1 nicht gespeichert</translation>
    </message>
    <message>
        <source>%1 may be stored</source>
        <translation>%1 vielleicht gespeichert</translation>
    </message>
    <message>
        <source>%1 skipped because the cluster was over 2 s behind</source>
        <translation>%1 ausgelassen, weil der Cluster über 2 s zurücklag</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::MessageBrowser</name>
    <message>
        <source>“%1” is not a time. Write 14:03, 2026-03-01 14:03 or 5 min ago.</source>
        <translation>„%1“ ist keine Zeit. Schreiben Sie 14:03, 2026-03-01 14:03 oder 5 min ago.</translation>
    </message>
    <message>
        <source>“%1” is not a position. Write the number of a message.</source>
        <translation>„%1“ ist keine Position. Schreiben Sie die Nummer einer Nachricht.</translation>
    </message>
    <message>
        <source>The first time must be before the second.</source>
        <translation>Die erste Zeit muss vor der zweiten liegen.</translation>
    </message>
    <message>
        <source>%1 returns no messages: %2. The monitor keeps trying; you can choose another node at the top.</source>
        <translation>%1 liefert keine Nachrichten: %2. Der Monitor versucht es weiter; oben können Sie einen anderen Knoten wählen.</translation>
    </message>
    <message>
        <source>Nothing new from %1: %2.</source>
        <translation>Nichts Neues von %1: %2.</translation>
    </message>
    <message numerus="yes">
        <source>%n message(s) were removed by retention before they could be shown.</source>
        <translation>
            <numerusform>%n Nachricht hat die Aufbewahrungsregel entfernt, bevor sie gezeigt werden konnte.</numerusform>
            <numerusform>%n Nachrichten hat die Aufbewahrungsregel entfernt, bevor sie gezeigt werden konnten.</numerusform>
        </translation>
    </message>
    <message>
        <source>The cluster was restored, or replaced by another one, and its messages have new numbers. The list shows the messages that it has now.</source>
        <translation>Der Cluster wurde wiederhergestellt oder durch einen anderen ersetzt, und seine Nachrichten haben neue Nummern. Die Liste zeigt seine jetzigen Nachrichten.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::MessageDetail</name>
    <message>
        <source>The message could not be read: %1.</source>
        <translation>Die Nachricht konnte nicht gelesen werden: %1.</translation>
    </message>
    <message>
        <source>This node does not have the message: it was removed, or is not applied there yet.</source>
        <translation>Dieser Knoten hat die Nachricht nicht: Sie wurde entfernt oder ist dort noch nicht angewandt.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::MessageExport</name>
    <message>
        <source>Cancelled; nothing was written.</source>
        <translation>Abgebrochen; nichts wurde geschrieben.</translation>
    </message>
    <message>
        <source>The export failed: %1.</source>
        <translation>Der Export ist fehlgeschlagen: %1.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::MessageForm</name>
    <message>
        <source>A name consists of letters, digits, _ and -. It must begin with a letter, and must not be a built-in name.</source>
        <translation>Ein Name besteht aus Buchstaben, Ziffern, _ und -. Er muss mit einem Buchstaben beginnen und darf kein eingebauter Name sein.</translation>
    </message>
    <message>
        <source>Enter a recipient: a queue, an inbox or a topic. &quot;all&quot; is every inbox.</source>
        <translation>Geben Sie einen Empfänger ein: eine Warteschlange, einen Posteingang oder ein Topic. „all“ steht für jeden Posteingang.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::MessageTrace</name>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Received</source>
        <translation>Empfangen</translation>
    </message>
    <message>
        <source>Appended</source>
        <translation>Angehängt</translation>
    </message>
    <message>
        <source>On disk</source>
        <translation>Auf der Platte</translation>
    </message>
    <message>
        <source>Committed</source>
        <translation>Festschreibung</translation>
    </message>
    <message>
        <source>Applied</source>
        <translation>Angewandt</translation>
    </message>
    <message>
        <source>%1 after %2 ms</source>
        <translation>%1 nach %2 ms</translation>
    </message>
    <message>
        <source>%1 unknown</source>
        <translation>%1 unbekannt</translation>
    </message>
    <message>
        <source>Ordered</source>
        <translation>Eingeordnet</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::NodeClient</name>
    <message>
        <source>Auto-refresh is off. Refresh to see what is new.</source>
        <translation>Automatisches Aktualisieren ist aus. Aktualisieren Sie, um Neues zu sehen.</translation>
    </message>
    <message>
        <source>Its event stream is not open, so its metrics are up to %1 s old.</source>
        <translation>Sein Ereignisstrom ist nicht offen, daher sind seine Messwerte bis zu %1 s alt.</translation>
    </message>
    <message>
        <source>It does not answer.</source>
        <translation>Er antwortet nicht.</translation>
    </message>
    <message>
        <source>The connection is open, but the node sends nothing. It may be paused, or busy with its disk.</source>
        <translation>Die Verbindung steht, aber der Knoten sendet nichts. Vielleicht ist er angehalten oder mit seiner Platte beschäftigt.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::NodeState</name>
    <message>
        <source>never</source>
        <translation>nie</translation>
    </message>
    <message>
        <source>now</source>
        <translation>jetzt</translation>
    </message>
    <message>
        <source>last known %1 s ago</source>
        <translation>zuletzt bekannt vor %1 s</translation>
    </message>
    <message>
        <source>last known %1 min ago</source>
        <translation>zuletzt bekannt vor %1 min</translation>
    </message>
    <message>
        <source>%1 s ago</source>
        <translation>vor %1 s</translation>
    </message>
    <message>
        <source>Follower</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>Candidate</source>
        <translation>Kandidat</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Unbekannt</translation>
    </message>
    <message>
        <source>Connecting</source>
        <translation>Verbinde</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>Live</translation>
    </message>
    <message>
        <source>Polling</source>
        <translation>Abfrage</translation>
    </message>
    <message>
        <source>Silent</source>
        <translation>Stumm</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>Ausgefallen</translation>
    </message>
    <message>
        <source>Wrong cluster</source>
        <translation>Falscher Cluster</translation>
    </message>
    <message>
        <source>Not a dsmsg node</source>
        <translation>Kein dsmsg-Knoten</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Abgewiesen</translation>
    </message>
    <message>
        <source>Other version</source>
        <translation>Andere Version</translation>
    </message>
    <message>
        <source>Not trusted</source>
        <translation>Nicht vertraut</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::PastFigures</name>
    <message>
        <source>Nodes record metrics from version 1.2 on.</source>
        <translation>Knoten zeichnen Messwerte erst ab Version 1.2 auf.</translation>
    </message>
    <message>
        <source>The counts of a node are missing.</source>
        <translation>Die Zahlen eines Knotens fehlen.</translation>
    </message>
    <message>
        <source>Only the 1000 busiest names have metrics, so some may be missing.</source>
        <translation>Nur die 1000 aktivsten Namen haben Messwerte, daher können einige fehlen.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::Profiles</name>
    <message>
        <source>Give it a name.</source>
        <translation>Ein Name fehlt.</translation>
    </message>
    <message>
        <source>A profile with this name exists. Choose another name.</source>
        <translation>Ein Profil mit diesem Namen gibt es schon. Wählen Sie einen anderen Namen.</translation>
    </message>
    <message>
        <source>There are %1 profiles already, which is the limit. Remove one first.</source>
        <translation>Es gibt schon %1 Profile, mehr sind nicht möglich. Entfernen Sie zuerst eines.</translation>
    </message>
    <message>
        <source>The dsmsg profile &quot;%1&quot; was skipped: %2</source>
        <translation>Das dsmsg-Profil „%1“ wurde übersprungen: %2</translation>
    </message>
    <message>
        <source>the monitor keeps at most %1 profiles</source>
        <translation>der Monitor behält höchstens %1 Profile</translation>
    </message>
    <message>
        <source>This profile is shared with dsmsg. Change its nodes and its CA in profiles.toml.</source>
        <translation>Dieses Profil wird mit dsmsg geteilt. Ändern Sie seine Knoten und seine CA in profiles.toml.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::Publisher</name>
    <message>
        <source>Hello, number {{n}}</source>
        <translation>Hallo, Nummer {{n}}</translation>
    </message>
    <message>
        <source>Not connected to a cluster.</source>
        <translation>Mit keinem Cluster verbunden.</translation>
    </message>
    <message>
        <source>There is no leader.</source>
        <translation>Es gibt keinen Leader.</translation>
    </message>
    <message>
        <source>A message sent now waits up to %1 s for a leader.</source>
        <translation>Eine jetzt gesendete Nachricht wartet bis zu %1 s auf einen Leader.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::QueueText</name>
    <message>
        <source>Line %1: %2</source>
        <translation>Zeile %1: %2</translation>
    </message>
    <message>
        <source>Enter a JSON object, such as {&quot;payload&quot;: &quot;hello&quot;}.</source>
        <translation>Geben Sie ein JSON-Objekt ein, etwa {&quot;payload&quot;: &quot;hallo&quot;}.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::ScenarioModel</name>
    <message>
        <source>There are %1 custom scenarios already. Delete one first.</source>
        <translation>Es gibt schon %1 eigene Szenarien. Löschen Sie zuerst eines.</translation>
    </message>
    <message>
        <source>Cannot write %1: %2</source>
        <translation>%1 lässt sich nicht schreiben: %2</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::ScopeNodes</name>
    <message>
        <source>Never seen</source>
        <translation>Nie gesehen</translation>
    </message>
    <message>
        <source>Silent</source>
        <translation>Stumm</translation>
    </message>
    <message>
        <source>Follower</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>Candidate</source>
        <translation>Kandidat</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Old leader</source>
        <translation>Früherer Leader</translation>
    </message>
    <message>
        <source>Learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Unbekannt</translation>
    </message>
    <message>
        <source>%1: %2, term %3, commit %4, applied %5</source>
        <translation>%1: %2, Term %3, Commit %4, angewandt %5</translation>
    </message>
    <message>
        <source>, %1 entries behind</source>
        <translation>, %1 Einträge zurück</translation>
    </message>
    <message numerus="yes">
        <source>, %n fault(s) injected</source>
        <translation>
            <numerusform>, %n Fehler eingespeist</numerusform>
            <numerusform>, %n Fehler eingespeist</numerusform>
        </translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>Term %1</translation>
    </message>
    <message>
        <source>%1: never seen</source>
        <translation>%1: nie gesehen</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::ScopePlayer</name>
    <message>
        <source>A recording, ordered by cluster time.</source>
        <translation>Eine Aufzeichnung, nach Clusterzeit geordnet.</translation>
    </message>
    <message>
        <source>Replay, ordered by cluster time.</source>
        <translation>Wiederholung, nach Clusterzeit geordnet.</translation>
    </message>
    <message>
        <source> The clocks are not synchronised yet: the order is not certain.</source>
        <translation> Die Uhren sind noch nicht abgeglichen: Die Reihenfolge ist nicht sicher.</translation>
    </message>
    <message>
        <source>%1 does not reach %2</source>
        <translation>%1 erreicht %2 nicht</translation>
    </message>
    <message>
        <source>%1 written: %2 samples and %3 events, %4.</source>
        <translation>%1 geschrieben: %2 Messungen und %3 Ereignisse, %4.</translation>
    </message>
    <message>
        <source>%1: %2 samples, %3 events.</source>
        <translation>%1: %2 Messungen, %3 Ereignisse.</translation>
    </message>
    <message>
        <source>No node has been heard from yet.</source>
        <translation>Noch kein Knoten war zu hören.</translation>
    </message>
    <message>
        <source>Live with a delay of half a second, ordered by cluster time.</source>
        <translation>Live mit einer halben Sekunde Verzögerung, nach Clusterzeit geordnet.</translation>
    </message>
    <message>
        <source> Events less than %1 ms apart count as simultaneous.</source>
        <translation> Ereignisse mit weniger als %1 ms Abstand gelten als gleichzeitig.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::ScopeView</name>
    <message>
        <source>Term %1</source>
        <translation>Term %1</translation>
    </message>
    <message>
        <source>%1 leads</source>
        <translation>%1 führt</translation>
    </message>
    <message>
        <source>election</source>
        <translation>Wahl</translation>
    </message>
    <message>
        <source>no leader</source>
        <translation>kein Leader</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 und %2</translation>
    </message>
    <message>
        <source>%1 to %2: not known</source>
        <translation>%1 zu %2: nicht bekannt</translation>
    </message>
    <message>
        <source>%1 to %2: not reached</source>
        <translation>%1 zu %2: nicht erreicht</translation>
    </message>
    <message>
        <source>%1 appends/s</source>
        <translation>%1 Appends/s</translation>
    </message>
    <message>
        <source>%1 heartbeats/s</source>
        <translation>%1 Heartbeats/s</translation>
    </message>
    <message>
        <source>%1 vote requests</source>
        <translation>%1 Stimmanfragen</translation>
    </message>
    <message>
        <source>%1 snapshot chunks/s</source>
        <translation>%1 Snapshot-Stücke/s</translation>
    </message>
    <message>
        <source>%1 answered/s</source>
        <translation>%1 beantwortet/s</translation>
    </message>
    <message>
        <source>%1 refused/s</source>
        <translation>%1 abgelehnt/s</translation>
    </message>
    <message>
        <source>quiet</source>
        <translation>still</translation>
    </message>
    <message>
        <source>%1 to %2: %3</source>
        <translation>%1 zu %2: %3</translation>
    </message>
    <message>
        <source>Round trip %1</source>
        <translation>Umlauf %1</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::SendHistory</name>
    <message>
        <source>No receipt from this cluster</source>
        <translation>Keine Quittung von diesem Cluster</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::SendRun</name>
    <message>
        <source>stopped before there was an answer</source>
        <translation>angehalten, bevor eine Antwort kam</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::SendWorker</name>
    <message>
        <source>%1 messages are already in flight; wait until some are answered</source>
        <translation>%1 Nachrichten sind schon unterwegs; warten Sie, bis einige beantwortet sind</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::Session</name>
    <message>
        <source>Embedded cluster</source>
        <translation>Eingebetteter Cluster</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 und %2 weitere</translation>
    </message>
    <message>
        <source>The CA certificate cannot be used: %1. Choose the file again, such as ca.pem.</source>
        <translation>Das CA-Zertifikat ist nicht verwendbar: %1. Wählen Sie die Datei neu, etwa ca.pem.</translation>
    </message>
    <message>
        <source>The token cannot be used: %1.</source>
        <translation>Das Token ist nicht verwendbar: %1.</translation>
    </message>
    <message>
        <source>The token could not be written to %1: %2.</source>
        <translation>Das Token ließ sich nicht in %1 schreiben: %2.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::StateFile</name>
    <message>
        <source>%1 could not be written: %2.</source>
        <translation>%1 ließ sich nicht schreiben: %2.</translation>
    </message>
    <message>
        <source>%1 %2. It is kept as %3, and a new file is started.</source>
        <translation>%1 %2. Die Datei bleibt als %3 erhalten, und eine neue wird angelegt.</translation>
    </message>
    <message>
        <source>%1 %2. It will be replaced: move it away now if you want to keep it.</source>
        <translation>%1 %2. Die Datei wird ersetzt: Verschieben Sie sie jetzt, wenn Sie sie behalten wollen.</translation>
    </message>
    <message>
        <source>has more than %1 MiB</source>
        <translation>hat mehr als %1 MiB</translation>
    </message>
    <message>
        <source>could not be read (%1)</source>
        <translation>konnte nicht gelesen werden (%1)</translation>
    </message>
    <message>
        <source>is damaged</source>
        <translation>ist beschädigt</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::TemplateStore</name>
    <message>
        <source>Greeting</source>
        <translation>Gruß</translation>
    </message>
    <message>
        <source>Order</source>
        <translation>Reihenfolge</translation>
    </message>
    <message>
        <source>Sensor reading</source>
        <translation>Messwert</translation>
    </message>
    <message>
        <source>A template needs a name.</source>
        <translation>Eine Vorlage braucht einen Namen.</translation>
    </message>
    <message>
        <source>A name has at most %1 characters.</source>
        <translation>Ein Name hat höchstens %1 Zeichen.</translation>
    </message>
    <message>
        <source>A template&apos;s text has at most %1 characters; this one has %2.</source>
        <translation>Der Text einer Vorlage hat höchstens %1 Zeichen; dieser hat %2.</translation>
    </message>
    <message>
        <source>There are %1 templates, which is the limit. Remove one that you do not use.</source>
        <translation>Es gibt %1 Vorlagen, mehr sind nicht möglich. Entfernen Sie eine, die Sie nicht brauchen.</translation>
    </message>
    <message>
        <source>There is a template &apos;%1&apos; already.</source>
        <translation>Eine Vorlage „%1“ gibt es schon.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::Timeline</name>
    <message>
        <source>acknowledged</source>
        <translation>bestätigt</translation>
    </message>
    <message>
        <source>worst</source>
        <translation>schlechteste</translation>
    </message>
    <message>
        <source>worst error</source>
        <translation>größter Fehler</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>wartend</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::Tour</name>
    <message>
        <source>Paste it into a terminal to send the same request.</source>
        <translation>Fügen Sie sie in ein Terminal ein, um dieselbe Anfrage zu senden.</translation>
    </message>
    <message>
        <source>%1 nodes are running, and %2 is the leader.</source>
        <translation>%1 Knoten laufen, und %2 ist der Leader.</translation>
    </message>
    <message>
        <source>Acknowledged as number %1.</source>
        <translation>Bestätigt als Nummer %1.</translation>
    </message>
    <message>
        <source>Number %1 is on every node.</source>
        <translation>Nummer %1 ist auf jedem Knoten.</translation>
    </message>
    <message>
        <source>%1 leads now, in term %2. Nobody had to do anything.</source>
        <translation>%1 führt jetzt, in Term %2. Niemand musste etwas tun.</translation>
    </message>
    <message>
        <source>A cluster of your own</source>
        <translation>Ein eigener Cluster</translation>
    </message>
    <message>
        <source>Send a message</source>
        <translation>Eine Nachricht senden</translation>
    </message>
    <message>
        <source>Watch it commit</source>
        <translation>Zusehen, wie es festgeschrieben wird</translation>
    </message>
    <message>
        <source>Kill the leader</source>
        <translation>Leader abschießen</translation>
    </message>
    <message>
        <source>Read the verdict</source>
        <translation>Das Urteil lesen</translation>
    </message>
    <message>
        <source>That was the tour</source>
        <translation>Das war der Rundgang</translation>
    </message>
    <message>
        <source>Only nodes of a local cluster can be killed from here. On the Faults page, pause the leader instead: the others elect a new one just the same.</source>
        <translation>Von hier lassen sich nur Knoten eines lokalen Clusters abschießen. Halten Sie stattdessen auf der Seite Fehler den Leader an: Die anderen wählen genauso einen neuen.</translation>
    </message>
    <message>
        <source>On the Faults page, press the skull beside the leader. The others notice within half a second and elect a new one.</source>
        <translation>Drücken Sie auf der Seite Fehler den Totenkopf neben dem Leader. Die anderen merken es in einer halben Sekunde und wählen einen neuen.</translation>
    </message>
    <message>
        <source>Press “Break it”. Messages are sent while the leader fails, and are then read back from every node.</source>
        <translation>Drücken Sie „Stören“. Während der Leader ausfällt, werden Nachrichten gesendet und danach von jedem Knoten zurückgelesen.</translation>
    </message>
    <message>
        <source>Everything you saw works the same on a cluster elsewhere. Connect to one whenever you like.</source>
        <translation>Alles, was Sie gesehen haben, geht genauso mit einem Cluster anderswo. Sie können sich jederzeit mit einem verbinden.</translation>
    </message>
    <message>
        <source>All nodes are running again.</source>
        <translation>Alle Knoten laufen wieder.</translation>
    </message>
    <message>
        <source>Bring the node back</source>
        <translation>Den Knoten zurückholen</translation>
    </message>
    <message>
        <source>Copy the curl line</source>
        <translation>curl-Zeile kopieren</translation>
    </message>
    <message>
        <source>On the Raft page, press “Send a message”. It travels from the leader to the others, and is committed once a majority has it.</source>
        <translation>Drücken Sie auf der Seite Raft „Eine Nachricht senden“. Sie wandert vom Leader zu den anderen und ist festgeschrieben, sobald eine Mehrheit sie hat.</translation>
    </message>
    <message>
        <source>The Raft page shows the message in the log of each node.</source>
        <translation>Die Seite Raft zeigt die Nachricht im Log jedes Knotens.</translation>
    </message>
    <message>
        <source>Press “Heal all”. The killed node starts again and catches up.</source>
        <translation>Drücken Sie „Alles heilen“. Der abgeschossene Knoten startet wieder und holt auf.</translation>
    </message>
    <message>
        <source>Wait until the pause is over. The old leader then follows the new one.</source>
        <translation>Warten Sie, bis die Pause vorbei ist. Der alte Leader folgt dann dem neuen.</translation>
    </message>
    <message>
        <source>Each button with the sign &gt;_ copies its request for a terminal. Press “Copy as curl”.</source>
        <translation>Jede Schaltfläche mit dem Zeichen &gt;_ kopiert ihre Anfrage für ein Terminal. Drücken Sie „Als curl kopieren“.</translation>
    </message>
    <message>
        <source>Run jobs</source>
        <translation>Aufträge ausführen</translation>
    </message>
    <message>
        <source>Receive and deliver webhooks</source>
        <translation>Webhooks empfangen und zustellen</translation>
    </message>
    <message>
        <source>Connect devices by MQTT</source>
        <translation>Geräte über MQTT verbinden</translation>
    </message>
    <message>
        <source>A small example starts on three nodes of this machine. Their data is on your disk.</source>
        <translation>Ein kleines Beispiel startet auf drei Knoten dieses Rechners. Ihre Daten liegen auf Ihrer Platte.</translation>
    </message>
    <message>
        <source>A worker prints an invoice for each order, and another mails it. Some mails need a second attempt, and a wrong address makes a job dead.</source>
        <translation>Ein Worker druckt zu jeder Bestellung eine Rechnung, ein anderer verschickt sie. Manche Mails brauchen einen zweiten Versuch, und bei einer falschen Adresse ist der Auftrag tot.</translation>
    </message>
    <message>
        <source>A hook receives signed payments, and this endpoint gets each of them. When its receiver fails, the event is retried.</source>
        <translation>Ein Hook empfängt signierte Zahlungen, und dieser Endpunkt erhält jede davon. Scheitert sein Empfänger, wird das Ereignis erneut gesendet.</translation>
    </message>
    <message>
        <source>A thermometer, a meter and a lamp keep their last values here. The garden sensor is offline, as its will message shows.</source>
        <translation>Ein Thermometer, ein Zähler und eine Lampe hinterlegen hier ihre letzten Werte. Der Gartensensor ist offline, wie sein Last Will zeigt.</translation>
    </message>
</context>
<context>
    <name>dsmsg::monitor::Tray</name>
    <message>
        <source>Show the window</source>
        <translation>Fenster zeigen</translation>
    </message>
    <message>
        <source>Stop the nodes and quit</source>
        <translation>Knoten anhalten und beenden</translation>
    </message>
    <message>
        <source>dsmsg: the embedded cluster is running</source>
        <translation>dsmsg: Der eingebettete Cluster läuft</translation>
    </message>
</context>
<context>
    <name>dsmsg::ui::ChartPlot</name>
    <message>
        <source>%1: now %2, between %3 and %4.</source>
        <translation>%1: jetzt %2, zwischen %3 und %4.</translation>
    </message>
    <message>
        <source>%1, the last %2. %3</source>
        <translation>%1, die letzten %2. %3</translation>
    </message>
    <message>
        <source>%1: there is no data for this period.</source>
        <translation>%1: Für diesen Zeitraum gibt es keine Daten.</translation>
    </message>
</context>
<context>
    <name>dsmsg::ui::Format</name>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>%1 min %2 s</source>
        <translation>%1 min %2 s</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 h</translation>
    </message>
    <message>
        <source>%1 h %2 min</source>
        <translation>%1 h %2 min</translation>
    </message>
    <message>
        <source>%1 d %2 h</source>
        <translation>%1 d %2 h</translation>
    </message>
    <message>
        <source>now</source>
        <translation>jetzt</translation>
    </message>
    <message>
        <source>%1 s ago</source>
        <translation>vor %1 s</translation>
    </message>
    <message>
        <source>%1 min ago</source>
        <translation>vor %1 min</translation>
    </message>
    <message>
        <source>%1 h ago</source>
        <translation>vor %1 h</translation>
    </message>
    <message>
        <source>%1 d ago</source>
        <translation>vor %1 d</translation>
    </message>
</context>
</TS>
