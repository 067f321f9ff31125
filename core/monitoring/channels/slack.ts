import { type ChannelSender, formatLinkLines, formatMessageHeadline, formatMessageLines } from "./message.ts";
import { postJson } from "./send-http.ts";

/**
 * Slack cuts texts after 40,000 characters, and with them the link at the end. Escaping turns some characters into
 * five.
 */
const textBytesMax = 36_000;

/** An incoming webhook. `&`, `<` and `>` are escaped, and Markdown is turned off. */
export const sendToSlack: ChannelSender<{ url: string }> = ({ url, caFile }, message, targets) => {
  const below = formatMessageLines(
    message,
    textBytesMax,
    (line) => Buffer.byteLength(escapeForSlack(line)) + 1,
  );
  const plain = [formatMessageHeadline(message), ...below, ...formatLinkLines(message)].join("\n");
  return postJson(url, { text: escapeForSlack(plain), mrkdwn: false }, targets, { caFile });
};

const escapeForSlack = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
