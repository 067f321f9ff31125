import { expect, it } from "vitest";
import { suggestChannelName } from "./channel-text.ts";

it("suggests a channel's type as its name, with a number if that name is taken", () => {
  const channels = [{ name: "Slack" }, { name: "Slack 2" }];
  expect(suggestChannelName("email", channels)).toBe("Email");
  expect(suggestChannelName("slack", channels)).toBe("Slack 3");
});
