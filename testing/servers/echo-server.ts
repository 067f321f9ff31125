import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { SMTPServer } from "smtp-server";

/** A word in every response that doesn't occur in Snapkeep's own texts. */
export const echoWord = "teapot";

/** A text in all encodings that services use in their messages. */
export function inAllForms(text: string): string {
  const html = text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll('"', "&quot;");
  return [text, encodeURIComponent(text), JSON.stringify(text), html].join(" ");
}

/**
 * A service that refuses everything and repeats the whole request in its message, as XML if the client expects that.
 */
export async function startEchoServer() {
  const http = createServer(async (request, response) => {
    let body = "";
    for await (const piece of request) body += String(piece).slice(0, 2_000);
    const headers = Object.entries(request.headers).map(([name, value]) => `${name}: ${value}`);
    const words = [`${request.method} ${request.url}`, ...headers, body].map(inAllForms).join(" ");
    const isBucket = /amz|x-ms-/.test(headers.join());
    const escaped = words
      .replaceAll("&", "&amp;")
      .replaceAll("<", "&lt;")
      .replaceAll(/[^\x20-\x7e]/g, " ");
    response.writeHead(400, isBucket ? { "content-type": "application/xml" } : {});
    response.end(
      isBucket
        ? `<?xml version="1.0" encoding="utf-8"?><Error><Code>Refused</Code><Message>${echoWord} ${escaped}</Message></Error>`
        : `${echoWord} ${words}`,
    );
  });
  const smtp = new SMTPServer({
    allowInsecureAuth: true,
    disabledCommands: ["STARTTLS"],
    onAuth(auth, _session, done) {
      const { username = "" } = auth;
      const password = String(auth.password);
      const plain = Buffer.from(`\0${username}\0${password}`).toString("base64");
      done(new Error(`${echoWord} AUTH PLAIN ${plain} ${inAllForms(password)}`));
    },
  });
  await new Promise<void>((resolve) => http.listen(0, "127.0.0.1", resolve));
  await new Promise<void>((resolve) => smtp.listen(0, "127.0.0.1", resolve));
  return {
    origin: `http://127.0.0.1:${(http.address() as AddressInfo).port}`,
    smtpPort: (smtp.server.address() as AddressInfo).port,
    stop() {
      http.closeAllConnections();
      http.close();
      smtp.close();
    },
  };
}
