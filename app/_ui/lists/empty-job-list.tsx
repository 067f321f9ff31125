"use client";

import { Button } from "@mantine/core";
import type { ReactNode } from "react";
import { Link } from "../controls/link.tsx";
import { Panel } from "../layout/panel.tsx";
import { Empty } from "../status/empty.tsx";

/** Replaces an empty list and links to the snapshots, where its jobs start. */
export function EmptyJobList({ title, children }: { title: string; children: ReactNode }) {
  return (
    <Panel>
      <Empty
        title={title}
        actions={
          <Button component={Link} href="/snapshots">
            Snapshots
          </Button>
        }
      >
        {children}
      </Empty>
    </Panel>
  );
}
