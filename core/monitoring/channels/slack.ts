import { type Channel, headline, lines, linkLines } from "./message.ts";
import { postJson } from "./send-http.ts";

/**
 * Slack cuts texts after 40,000 characters, and with them the link at the end. Escaping turns some characters into
 * five.
 */
const textBytesMax = 36_000;

/** An incoming webhook. Three characters have a meaning in its text; the rest is switched off. */
export const slack: Channel<{ url: string }> = ({ url, caFile }, message, targets) => {
  const below = lines(message, textBytesMax, (line) => Buffer.byteLength(escaped(line)) + 1);
  const plain = [headline(message), ...below, ...linkLines(message)].join("\n");
  return postJson(url, { text: escaped(plain), mrkdwn: false }, targets, { caFile });
};

const escaped = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
