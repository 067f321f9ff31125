"use client";
import { Link } from "#app/_ui/controls/link.tsx";
import { FactList } from "#app/_ui/layout/facts.tsx";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { Tag } from "#app/_ui/status/state-badge.tsx";
import { GrantList } from "#app/(console)/access/index.ts";
import { hasOnlyFolders } from "#core/kernel/operations/permission.ts";
import type { OwnAccountView } from "#core/platform/access/contract.ts";

/** The user's name and roles, and where the roles come from. */
export function ProfilePanel({ account }: { account: OwnAccountView }) {
  const otherGrants = account.grants.filter(({ role }) => role !== "folder");
  // Their user may not be allowed to list the clusters.
  const folders = account.folders.map(
    ({ folder, clusterName, datacenter }) => `${folder} in ${clusterName}/${datacenter}`,
  );
  return (
    <Panel>
      <PanelHeader
        title="Profile"
        actions={
          !hasOnlyFolders(account) && (
            <Link className="link fs12" href="/access?tab=roles">
              Role permissions
            </Link>
          )
        }
      />
      <PanelBody>
        <FactList
          align="left"
          facts={[
            {
              label: "Username",
              value: (
                <span className="row gap6">
                  <span className="med">{account.name}</span>
                  {account.breakGlass && <Tag>break-glass</Tag>}
                </span>
              ),
            },
            ...(hasOnlyFolders(account)
              ? []
              : [{ label: "Roles", value: <GrantList grants={otherGrants} /> }]),
            ...(folders.length === 0 ? [] : [{ label: "Folders", value: folders.join(", ") }]),
            { label: "Roles assigned by", value: describeRoleSource(account) },
            { label: "Signed in with", value: account.signedInWith },
          ]}
        />
      </PanelBody>
    </Panel>
  );
}

/** Describes `grantsFrom`: "groups sre, dba" comes from the provider, "console" from an administrator. */
function describeRoleSource({ grantsFrom, ways }: OwnAccountView): string {
  if (/^groups? /.test(grantsFrom)) {
    return `your ${grantsFrom} in ${ways.provider ?? "the identity provider"}, updated at every sign-in`;
  }
  switch (grantsFrom) {
    case "setup":
      return "initial setup";
    case "console":
      return "an administrator";
    case "command line":
      return "the command line";
    case "default role":
      return `the default role for ${ways.provider ?? "the identity provider"}`;
    default:
      return grantsFrom;
  }
}
