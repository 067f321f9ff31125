import { type ChannelSender, findManualLink, formatMessageHeadline, formatMessageLines } from "./message.ts";
import { postJson } from "./send-http.ts";

/** Teams rejects messages of more than 28 KB, and counts two bytes per character if it reads them as UTF-16. */
const linesBytesMax = 11_000;

/** For a workflow that posts the message as an adaptive card. Its text runs don't support Markdown. */
export const sendToTeams: ChannelSender<{ url: string }> = ({ url, caFile }, message, targets) => {
  const createTextBlock = (text: string, weight: "Bolder" | "Default") => ({
    type: "RichTextBlock",
    inlines: [{ type: "TextRun", text, weight }],
  });
  const measureLineBytes = (line: string) =>
    Buffer.byteLength(JSON.stringify(createTextBlock(line, "Default"))) + 1;
  const manual = findManualLink(message);
  const card = {
    $schema: "http://adaptivecards.io/schemas/adaptive-card.json",
    type: "AdaptiveCard",
    version: "1.4",
    body: [
      createTextBlock(formatMessageHeadline(message), "Bolder"),
      ...formatMessageLines(message, linesBytesMax, measureLineBytes).map((line) =>
        createTextBlock(line, "Default"),
      ),
    ],
    actions: [
      { type: "Action.OpenUrl", title: "Open Snapkeep", url: message.link },
      ...(manual === undefined ? [] : [{ type: "Action.OpenUrl", title: "Docs", url: manual }]),
    ],
  };
  const attachments = [{ contentType: "application/vnd.microsoft.card.adaptive", content: card }];
  const body = { type: "message", attachments };
  const headers = { "content-type": "application/json; charset=utf-8" };
  return postJson(url, body, targets, { headers, caFile, isRefusal: isDeliveryFailedResponse });
};

/** Older connectors respond with 200 and the error of Teams: "… Microsoft Teams endpoint returned HTTP error 413 …". */
const isDeliveryFailedResponse = (response: string): boolean =>
  /delivery failed|returned HTTP error/i.test(response);
