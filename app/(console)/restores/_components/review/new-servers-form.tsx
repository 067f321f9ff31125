"use client";

import { Button, InputBase } from "@mantine/core";
import { useQuery, useQueryClient } from "@tanstack/react-query";
import { type FormEvent, useEffect, useEffectEvent, useRef, useState } from "react";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { useAction } from "#app/_client/server-actions/use-action.ts";
import { clustersQuery, datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { SecretInput } from "#app/_ui/controls/secret-input.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import {
  draftToClusterInput,
  fetchCluster,
  toClusterDraft,
  updateCluster,
} from "#app/(console)/_cluster-settings/index.ts";
import { testConnection, useAddressChangeBlocker } from "#app/(console)/clusters/index.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { ClusterInput, ClusterView, DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { toAddressChange } from "../../_lib/address-change.ts";
import { findAddressChangeObstacle, type MoveObstacle } from "../../_lib/address-change-obstacle.ts";
import classes from "../restores.module.css";
import { type ServerTls, ServerTlsFields } from "./server-tls.tsx";

type Props = {
  health: DatacenterHealth;
  takesFocus: boolean;
  token: string;
  onToken: (token: string) => void;
  onConnected: () => void;
};

/** Asks how to reach rebuilt servers. At the same addresses, their token is only used for this restore. */
export function NewServersForm(props: Props) {
  const { data, error } = useQuery(clustersQuery);
  const cluster = data?.clusters.find(({ id }) => id === props.health.clusterId);
  if (cluster === undefined) return error && <ErrorNote title="Could not load the cluster." error={error} />;
  return (
    <Panel aria-label="New servers">
      <PanelHeader title="New servers" sub="if the Consul servers were rebuilt" />
      <Fields {...props} cluster={cluster} />
    </Panel>
  );
}

function Fields({
  cluster,
  health,
  takesFocus,
  token,
  onToken,
  onConnected,
}: Props & { cluster: ClusterView }) {
  const [addresses, setAddresses] = useState("");
  const [httpAuth, setHttpAuth] = useState("");
  const [typedTls, setTls] = useState<ServerTls | null>(null);
  const tls = typedTls ?? { caPem: cluster.caPem, tlsServerName: cluster.tlsServerName };
  const whyFixed = useAddressChangeBlocker(cluster);
  const move = useTestAndSaveAddresses(cluster, health.datacenter, onConnected);
  const input = draftToClusterInput({
    ...toClusterDraft(cluster),
    addresses: addresses.replace(/\s+/g, "\n"),
  });
  const changes = toAddressChange(cluster, { addresses: input.addresses, token, httpAuth });
  const hasMoved = changes !== null;
  const hasTls = input.addresses.some((address) => /^https:/i.test(address));
  const startsAtAddresses = health.state !== "ok" && whyFixed === null;
  const addressField = useRef<HTMLTextAreaElement>(null);
  // The form can open with the health from before the outage.
  const focusAddresses = useEffectEvent(() => takesFocus && token === "" && addressField.current?.focus());
  useEffect(() => {
    if (startsAtAddresses) focusAddresses();
  }, [startsAtAddresses]);
  function saveChangedAddressesAndContinue(event: FormEvent) {
    event.preventDefault();
    move.reset();
    if (hasMoved) move.mutate({ ...typedTls, ...changes });
    else onConnected();
  }
  return (
    <form className={layout.confirm} onSubmit={saveChangedAddressesAndContinue}>
      {health.state === "unreachable" && (
        <Note title="If Snapkeep is connected to a client agent, enter the address of a server.">
          With auto_encrypt, new servers reject the clients until the restore. For an address with https://,
          Snapkeep also needs the servers' CA certificate.
        </Note>
      )}
      <InputBase
        component="textarea"
        multiline
        className={classes.why}
        rows={Math.min(3, cluster.addresses.length)}
        label="New addresses, if any"
        description={
          whyFixed ?? `Enter one address per line. They replace all addresses of cluster ${cluster.name}.`
        }
        placeholder={cluster.addresses.join("\n")}
        disabled={whyFixed !== null}
        spellCheck={false}
        ref={addressField}
        value={addresses}
        onChange={(event) => setAddresses(event.currentTarget.value)}
      />
      {hasMoved && hasTls && <ServerTlsFields datacenter={health.datacenter} tls={tls} onChange={setTls} />}
      <SecretInput
        label="Bootstrap token"
        description="The SecretID that consul acl bootstrap prints. Without ACLs, leave it empty."
        autoFocus={takesFocus && !startsAtAddresses}
        visibilityToggleButtonProps={{ "aria-label": "Show the token", tabIndex: 0 }}
        value={token}
        onChange={(event) => onToken(event.currentTarget.value)}
      />
      {changes?.httpAuth !== undefined && cluster.hasHttpAuth && (
        <SecretInput
          label="HTTP basic auth"
          description="Enter user:password again. The saved password is only sent to the old addresses."
          visibilityToggleButtonProps={{ "aria-label": "Show the password", tabIndex: 0 }}
          value={httpAuth}
          onChange={(event) => setHttpAuth(event.currentTarget.value)}
        />
      )}
      <ErrorNote title="Could not save the addresses." error={move.error} />
      {move.data && (
        <Note tone="warn" role="alert" title={ensureFullStop(move.data.title)}>
          {ensureFullStop(move.data.detail)} The cluster hasn't changed.
        </Note>
      )}
      <div className="row between">
        <Button type="submit" loading={move.isPending}>
          {hasMoved ? "Save and check servers" : "Check servers"}
        </Button>
        {whyFixed === null && (
          <Button variant="ghost" size="xs" component={Link} href={`/clusters?edit=${cluster.id}`}>
            Change certificates…
          </Button>
        )}
      </div>
    </form>
  );
}

const approval: MoveObstacle = {
  title: "Someone else must approve the new addresses",
  detail: "Check the servers again once they are approved.",
};

/** Saves new addresses, but only if they work: saving also replaces the cluster's token. Its data is the obstacle, if any. */
function useTestAndSaveAddresses(cluster: ClusterView, datacenter: string, onMoved: () => void) {
  const client = useQueryClient();
  return useAction({
    // The input contains a token.
    gcTime: 0,
    async mutationFn(changes: Partial<ClusterInput>): Promise<MoveObstacle | null> {
      const input = {
        ...draftToClusterInput(toClusterDraft(await fetchCluster(cluster))),
        ...changes,
        id: cluster.id,
      };
      const { checks, datacenters } = await awaitActionData(testConnection(input));
      const blocker = checks.find(({ result }) => result === "block");
      if (blocker !== undefined) return blocker;
      const saved = await client.fetchQuery({ ...datacentersQuery, networkMode: "always" });
      const obstacle = findAddressChangeObstacle(
        { clusterId: input.id, datacenter },
        datacenters,
        saved.datacenters,
      );
      if (obstacle !== null) return obstacle;
      return (await awaitActionData(updateCluster(input))).waiting ? approval : null;
    },
    onSuccess(obstacle) {
      if (obstacle === null) onMoved();
      return client.invalidateQueries();
    },
  });
}
