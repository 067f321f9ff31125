import { expect, it } from "vitest";
import { consulToken, shortenAccessorId } from "./consul-token.ts";

const secret = "11111111-aaaa-4bbb-8ccc-222222222222";
const accessor = "33333333-aaaa-4bbb-8ccc-444444444444";

it.each([
  ` "${secret}"\r\n`,
  `${secret}\u200b`,
  `SecretID:         ${secret}`,
  `AccessorID:       ${accessor}SecretID:         ${secret}Description:      Bootstrap Token`,
  JSON.stringify({ AccessorID: accessor, SecretID: secret }),
])("finds the token in %j", (pasted) => {
  expect(consulToken.parse(pasted)).toBe(secret);
});

it.each(["", '""', "Root token"])("leaves %j as it is", (token) => {
  expect(consulToken.parse(token)).toBe(token);
});

it("a shortened AccessorID keeps its first and last four characters", () => {
  expect(shortenAccessorId("3f2a0000-0000-0000-0000-0000000091c0")).toBe("3f2a…91c0");
});
