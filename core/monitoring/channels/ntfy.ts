import { unescape as decoded } from "node:querystring";
import { type ChannelSender, findManualLink, formatMessageHeadline, formatMessageLines } from "./message.ts";
import { postJson } from "./send-http.ts";

const priorities = { critical: 5, warning: 4, notice: 3 } as const;
/** ntfy accepts messages of 4,096 bytes, and JSON of twice that size. Phones get 4,000 bytes including all metadata. */
const messageBytesMax = 2_800;

/**
 * Sends JSON to the server's root, because headers can't contain every character. `url` is the address of the topic.
 */
export const sendToNtfy: ChannelSender<{ url: string; token?: string }> = (
  { url, token, caFile },
  message,
  targets,
) => {
  const { server, topic } = splitTopic(url);
  const isQuiet = message.kind === "resolved" || message.kind === "test";
  const title = formatMessageHeadline(message);
  const below = formatMessageLines(message, messageBytesMax).join("\n");
  const manual = findManualLink(message);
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
  return postJson(server, body, targets, { headers, caFile, secrets: [topic, token] });
};

/** The server's URL keeps the user, the password and the query, in which ntfy accepts a token as `auth`. */
function splitTopic(url: string): { server: string; topic: string } {
  const server = new URL(url);
  const folders = server.pathname.replace(/\/+$/, "").split("/");
  const topic = decoded(folders.pop() ?? "");
  server.pathname = `${folders.join("/")}/`;
  return { server: server.href, topic };
}
