import type { Metadata } from "next";
import { AuthFrame, authCard, Brand } from "#app/_ui/layout/auth-frame.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";

export const metadata: Metadata = { title: "Not found" };

export default function NotFound() {
  return (
    <AuthFrame>
      <Brand />
      <div style={{ height: 20 }} />
      <Panel className={authCard}>
        <div>
          <h1 style={{ fontSize: 16, lineHeight: "24px" }}>Page not found</h1>
          <p className="t2">
            The URL is wrong, or the item was deleted. Deleted snapshots still have entries in the audit log.
          </p>
        </div>
        <div className="row gap16">
          <a href="/" className="link">
            Overview
          </a>
          <a href="/snapshots" className="link">
            Snapshots
          </a>
        </div>
      </Panel>
    </AuthFrame>
  );
}
