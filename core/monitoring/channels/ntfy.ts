import { type Channel, headline, lines, manualOf } from "./message.ts";
import { postJson } from "./send-http.ts";

const priorities = { critical: 5, warning: 4, notice: 3 } as const;
/** ntfy accepts messages of 4,096 bytes, and JSON of twice that size. Phones get 4,000 bytes including all metadata. */
const messageBytesMax = 2_800;

/**
 * Sends JSON to the server's root, because headers can't contain every character. `url` is the address of the topic.
 */
export const ntfy: Channel<{ url: string; token?: string | undefined }> = (
  { url, token, caFile },
  message,
  targets,
) => {
  const address = new URL(url);
  const topic = decodeURIComponent(address.pathname.split("/").at(-1) ?? "");
  const server = new URL("./", address);
  const isQuiet = message.kind === "resolved" || message.kind === "test";
  const title = headline(message);
  const below = lines(message, messageBytesMax).join("\n");
  const manual = manualOf(message);
  const body = {
    topic,
    // Without a message, ntfy shows "triggered".
    ...(below === "" ? { message: title } : { title, message: below }),
    priority: isQuiet ? 3 : Math.max(3, ...message.alarms.map(({ severity }) => priorities[severity])),
    click: message.link,
    ...(manual === undefined ? {} : { actions: [{ action: "view", label: "Docs", url: manual }] }),
  };
  const headers: Record<string, string> = token ? { authorization: `Bearer ${token}` } : {};
  // The name of a topic is enough to read it.
  return postJson(server.href, body, targets, { headers, caFile, secrets: [topic, token] });
};
