import type { Metadata } from "next";
import { redirect } from "next/navigation";
import { getCurrentCaller } from "#app/_server/session.ts";
import { AuthFrame, authCard, Brand } from "#app/_ui/layout/auth-frame.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { CloseTab } from "./close-tab.tsx";

export const metadata: Metadata = { title: "Confirm your identity" };

/** The end of a sign-in at the identity provider that another tab is waiting for. */
export default async function ConfirmedPage() {
  const caller = await getCurrentCaller();
  if (caller === null) redirect("/sign-in");
  const { name, lacks, signedInWith } = caller;
  return (
    <AuthFrame>
      <h1 className="sr-only">Confirm your identity</h1>
      <Brand />
      <Panel className={authCard} style={{ marginTop: 20 }}>
        {lacks === undefined ? (
          <Note tone="good" title={`You are signed in as ${name}.`}>
            Close this tab to continue.
            <CloseTab />
          </Note>
        ) : (
          <Note
            tone="bad"
            title={`${signedInWith} didn't report ${lacks === "recent" ? "a recent sign-in" : "two-factor authentication"}.`}
          >
            Close this tab and try again, or contact your Snapkeep administrator.
          </Note>
        )}
      </Panel>
    </AuthFrame>
  );
}
