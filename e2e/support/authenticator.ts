import type { CDPSession, Page } from "@playwright/test";

/** Adds a virtual security key to the browser, which confirms every request. */
export async function addAuthenticator(tab: Page): Promise<CDPSession> {
  const devtools = await tab.context().newCDPSession(tab);
  await devtools.send("WebAuthn.enable");
  await devtools.send("WebAuthn.addVirtualAuthenticator", {
    options: {
      protocol: "ctap2",
      transport: "internal",
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
      automaticPresenceSimulation: true,
    },
  });
  return devtools;
}
