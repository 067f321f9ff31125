import { expect, it } from "vitest";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { resolveRedirectUrl } from "./redirects.ts";

const about = { name: "Consul", hasCredentials: true, targets: createTargetPolicy(true) };

it.each([
  ["https://consul.invalid/v1", true],
  ["https://eu.consul.invalid/v1", true],
  ["http://consul.invalid/v1", false],
  ["https://other-consul.invalid/v1", false],
])("the token of https://consul.invalid follows a redirect to %s: %s", (location, follows) => {
  const follow = () => resolveRedirectUrl(new URL("https://consul.invalid"), location, about).href;
  if (follows) expect(follow()).toBe(location);
  else expect(follow).toThrow("the credentials aren't sent");
});
