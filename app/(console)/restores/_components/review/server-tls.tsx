"use client";

import { TextInput } from "@mantine/core";
import { PemField } from "#app/(console)/clusters/index.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";

export type ServerTls = Pick<ClusterView, "caPem" | "tlsServerName">;
type Props = { datacenter: string; tls: ServerTls; onChange: (tls: ServerTls) => void };

/** How to verify the new servers. A cluster that was connected through a client agent often lacks these settings. */
export function ServerTlsFields({ datacenter, tls, onChange }: Props) {
  return (
    <>
      <PemField
        label="CA certificate of the servers"
        hint="This is the ca_file in their configuration, often consul-agent-ca.pem."
        value={tls.caPem}
        error={undefined}
        onChange={(caPem) => onChange({ ...tls, caPem })}
      />
      <TextInput
        label="TLS server name, if any"
        description="Only needed if the servers' certificates don't list these addresses."
        placeholder={`server.${datacenter}.consul`}
        spellCheck={false}
        value={tls.tlsServerName}
        onChange={(event) => onChange({ ...tls, tlsServerName: event.currentTarget.value })}
      />
    </>
  );
}
