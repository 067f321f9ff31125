import { Button } from "@mantine/core";
import { IconFileCode } from "@tabler/icons-react";
import type { Metadata } from "next";
import { getRuntime } from "#app/_server/runtime.ts";
import { requireViewer } from "#app/_server/session.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { EndpointEntry } from "./_components/endpoint.tsx";
import { EndpointSearch } from "./_components/endpoint-search.tsx";
import { type EndpointView, toApiReferenceSections } from "./_lib/reference.ts";

export const metadata: Metadata = { title: "API reference" };

/** The OpenAPI document for readers. It comes from the same schemas that validate requests. */
export default async function ApiReferencePage() {
  await requireViewer();
  const sections = toApiReferenceSections(getRuntime().openApi());
  return (
    <>
      <Crumbs
        items={[
          { label: "Access", href: "/access" },
          { label: "API tokens", href: "/access?tab=tokens" },
          { label: "API reference" },
        ]}
      />
      <PageHead
        title="API reference"
        sub="JSON API under /api/v1"
        actions={
          // A plain anchor, because this address isn't a Next.js page.
          <Button component="a" href="/api/v1/openapi.json" leftSection={<IconFileCode aria-hidden />}>
            OpenAPI document
          </Button>
        }
      />
      <Note title="Every request needs an API token.">
        Send the token as <span className="mono">Authorization: Bearer skt_…</span>. Create one under{" "}
        <Link className="link" href="/access?tab=tokens">
          API tokens
        </Link>
        . Errors are <span className="mono">application/problem+json</span>. For error handling, use{" "}
        <span className="mono">code</span>; <span className="mono">detail</span> is a human-readable message.
        API requests appear in the audit log just like actions in the browser.
      </Note>
      <EndpointSearch
        sections={sections.map(({ tag, endpoints }) => ({
          tag,
          endpoints: endpoints.map((endpoint) => ({
            id: endpoint.id,
            words: toSearchText(endpoint),
            node: <EndpointEntry key={endpoint.id} endpoint={endpoint} />,
          })),
        }))}
      />
    </>
  );
}

function toSearchText({ method, path, summary, permission }: EndpointView): string {
  return `${method} ${path} ${summary} ${permission ?? ""}`.toLowerCase();
}
