import { Button } from "@mantine/core";
import { IconPlugConnected } from "@tabler/icons-react";
import { Link } from "../controls/link.tsx";
import { Panel } from "../layout/panel.tsx";
import { Empty } from "../status/empty.tsx";

/** Replaces the content of a page that needs a cluster. */
export function NoCluster() {
  return (
    <Panel>
      <Empty
        title="No Consul cluster connected"
        actions={
          <Button
            component={Link}
            href="/clusters"
            variant="primary"
            leftSection={<IconPlugConnected aria-hidden />}
          >
            Connect a cluster
          </Button>
        }
      >
        You need the address of a Consul server and, if ACLs are enabled, a management token. You can upload
        archives without a cluster.
      </Empty>
    </Panel>
  );
}
