import type { Metadata, Viewport } from "next";
import type { ReactNode } from "react";
import { readRequestNonce } from "./_server/request.ts";
import { getRuntime } from "./_server/runtime.ts";
import { RehearsalBanner } from "./_ui/status/rehearsal-banner.tsx";
import { RememberZone } from "./_ui/text/zone-choice.ts";
import { ColorSchemeScript } from "./color-scheme-script.tsx";
import { inter, jetbrainsMono } from "./fonts.ts";
import "./globals.css";
import { StyleAttributesScript } from "./style-attributes-script.tsx";

// The nonce of the Content-Security-Policy is new for every request, so no page can be rendered ahead.
export const dynamic = "force-dynamic";

export const metadata: Metadata = {
  title: { default: "Snapkeep", template: "%s · Snapkeep" },
  description: "Take, verify, store and restore Consul snapshots.",
  robots: { index: false, follow: false },
  formatDetection: { telephone: false, date: false, address: false, email: false },
};

export const viewport: Viewport = {
  width: "device-width",
  initialScale: 1,
  themeColor: [
    { media: "(prefers-color-scheme: light)", color: "#F5F6F8" },
    { media: "(prefers-color-scheme: dark)", color: "#0C0E12" },
  ],
};

export default async function RootLayout({ children }: { children: ReactNode }) {
  const nonce = await readRequestNonce();
  return (
    <html
      lang="en"
      // A translator replaces the text nodes that React updates, so pages would crash or keep an old status.
      translate="no"
      data-mantine-color-scheme="light"
      suppressHydrationWarning
      className={`${inter.variable} ${jetbrainsMono.variable}`}
    >
      <head>
        <StyleAttributesScript nonce={nonce} />
        <ColorSchemeScript nonce={nonce} />
      </head>
      <body>
        {getRuntime().isRehearsal && <RehearsalBanner />}
        {children}
        <RememberZone />
      </body>
    </html>
  );
}
