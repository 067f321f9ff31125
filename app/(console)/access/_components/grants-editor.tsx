"use client";
import { ActionIcon, Button, Select, TextInput } from "@mantine/core";
import { IconPlus, IconX } from "@tabler/icons-react";
import { Fragment, useId, useRef } from "react";
import { addFinalSlash } from "#core/kernel/consul/key-folders.ts";
import { isRoleValidInScope } from "#core/kernel/operations/permission.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import type { Role } from "#core/platform/access/contract.ts";
import { isRoleOnlyForAllClusters } from "#core/platform/access/names.ts";
import { describeGrantScope, encodeScopeOption, parseScopeOption } from "../_lib/grant-text.ts";
import { type GrantableScopesByRole, roleNames, roleTexts } from "../_lib/role-names.ts";
import { type ClusterScopes, useClustersWithDatacenters } from "../_lib/use-scopes.ts";
import css from "./access.module.css";

/** A row of the editor. `key` distinguishes rows with equal values. Only the role `folder` uses `folder`. */
export type GrantDraft = { key: number; role: Role; scope: string; folder: string };

export const createGrantDraftRow = (role: Role, scope = "", folder = ""): GrantDraft => ({
  key: allocateDraftKey(),
  role,
  scope,
  folder,
});

let lastKey = 0;
function allocateDraftKey(): number {
  lastKey += 1;
  return lastKey;
}

/** The roles for the API, without duplicates. */
export function toGrants(drafts: readonly GrantDraft[]) {
  const unique = new Map(drafts.map((draft) => [`${draft.role} ${draft.scope} ${draft.folder}`, draft]));
  return [...unique.values()].map(({ role, scope, folder }) => ({
    role,
    ...parseScopeOption(scope),
    ...(role === "folder" && { folder: addFinalSlash(folder.trim()) }),
  }));
}

type Props = {
  value: readonly GrantDraft[];
  onChange: (value: GrantDraft[]) => void;
  /** The roles that the user can give to a token. If unset, the roles are for a user. */
  grantable?: GrantableScopesByRole;
  error?: string | undefined;
};

/**
 * A list of roles, each for all clusters, one cluster or one datacenter. Roles that the user can't assign are disabled.
 */
export function GrantsEditor({ value, onChange, grantable, error }: Props) {
  const id = useId();
  const add = useRef<HTMLButtonElement>(null);
  const clusters = useClustersWithDatacenters();
  const replaceDraft = (changed: GrantDraft) =>
    onChange(value.map((draft) => (draft.key === changed.key ? changed : draft)));
  const removeGrantDraft = (key: number) => {
    onChange(value.filter((draft) => draft.key !== key));
    add.current?.focus();
  };
  const folderDraft = value.at(-1)?.role === "folder" ? value.at(-1) : undefined;
  const createNextDraft = (): GrantDraft =>
    folderDraft === undefined
      ? createDefaultGrantDraft(grantable)
      : createGrantDraftRow("folder", folderDraft.scope);
  return (
    <fieldset className={css.editor} aria-labelledby={id}>
      <div id={id} className={css.label} style={{ marginBottom: 0 }}>
        Roles
      </div>
      {value.map((draft, index) => (
        <Fragment key={draft.key}>
          <div className={css.grant}>
            <RoleSelect
              draft={draft}
              number={index + 1}
              grantable={grantable}
              onChange={(role) =>
                replaceDraft({
                  ...draft,
                  role,
                  scope: chooseAllowedScope(role, draft.scope, grantable, clusters),
                })
              }
            />
            <ScopeSelect
              draft={draft}
              number={index + 1}
              clusters={clusters}
              grantable={grantable}
              onChange={(scope) => replaceDraft({ ...draft, scope })}
            />
            <ActionIcon
              aria-label={`Remove role ${index + 1}`}
              disabled={value.length === 1}
              onClick={() => removeGrantDraft(draft.key)}
            >
              <IconX size={14} aria-hidden />
            </ActionIcon>
          </div>
          {draft.role === "folder" && (
            <TextInput
              label={value.length === 1 ? "Folder" : `Folder ${index + 1}`}
              description={
                value[index - 1]?.role !== "folder" &&
                "The role can read the values in this folder, and revert it."
              }
              placeholder="config/orders/"
              value={draft.folder}
              required
              autoComplete="off"
              spellCheck={false}
              onChange={(event) => replaceDraft({ ...draft, folder: event.currentTarget.value })}
            />
          )}
        </Fragment>
      ))}
      <div className="row">
        <Button
          ref={add}
          size="xs"
          variant="ghost"
          leftSection={<IconPlus size={14} aria-hidden />}
          onClick={() => onChange([...value, createNextDraft()])}
        >
          {folderDraft === undefined ? "Add role" : "Add folder"}
        </Button>
        {error !== undefined && <span className="fs12 c-bad med">{error}</span>}
      </div>
    </fieldset>
  );
}

/** The weakest assignable role, with an allowed scope. */
export function createDefaultGrantDraft(grantable?: GrantableScopesByRole): GrantDraft {
  const role = roleNames.find((name) => grantable === undefined || grantable[name]?.length !== 0) ?? "viewer";
  return createGrantDraft(role, grantable);
}

/** A role with an allowed scope. */
export const createGrantDraft = (role: Role, grantable?: GrantableScopesByRole): GrantDraft =>
  createGrantDraftRow(role, chooseAllowedScope(role, "", grantable));

/** The selected scope, or the first one that is allowed for this role. */
function chooseAllowedScope(
  role: Role,
  scope: string,
  grantable: GrantableScopesByRole | undefined,
  clusters: readonly ClusterScopes[] = [],
): string {
  if (mayGrant(role, scope, grantable)) return scope;
  if (role === "folder")
    return listScopeOptions(clusters).find((option) => mayGrant(role, option, grantable)) ?? scope;
  const first = grantable?.[role]?.[0];
  return first === undefined ? "" : encodeScopeOption(first);
}

function mayGrant(role: Role, scope: string, grantable: GrantableScopesByRole | undefined): boolean {
  if (isRoleOnlyForAllClusters(role) && parseScopeOption(scope).clusterId !== null) return false;
  if (role === "folder" && parseScopeOption(scope).datacenter === null) return false;
  const scopes = grantable?.[role];
  if (scopes === undefined || scopes === null) return true;
  return scopes.some((grantableScope) => isRoleValidInScope(grantableScope, parseScopeOption(scope)));
}

const listScopeOptions = (clusters: readonly ClusterScopes[]): string[] => [
  encodeScopeOption(everywhere),
  ...clusters.flatMap(({ id, datacenters }) => [
    id,
    ...datacenters.map((datacenter) => encodeScopeOption({ clusterId: id, datacenter })),
  ]),
];

type RoleProps = {
  draft: GrantDraft;
  number: number;
  grantable: GrantableScopesByRole | undefined;
  onChange: (role: Role) => void;
};

function RoleSelect({ draft, number, grantable, onChange }: RoleProps) {
  return (
    <Select
      aria-label={`Role ${number}`}
      value={draft.role}
      data={roleNames.map((role) => ({
        value: role,
        label: role,
        disabled: grantable?.[role]?.length === 0,
      }))}
      comboboxProps={{ width: 320, position: "bottom-start" }}
      renderOption={({ option }) => (
        <span>
          <span className="med">{option.label}</span>
          <br />
          <span className="fs12 t3">
            {option.disabled === true
              ? "higher than your own role"
              : roleTexts[parseRoleOrViewer(option.value)]}
          </span>
        </span>
      )}
      onChange={(role) => role !== null && onChange(parseRoleOrViewer(role))}
    />
  );
}

const parseRoleOrViewer = (text: string): Role => roleNames.find((role) => role === text) ?? "viewer";

type ScopeProps = {
  draft: GrantDraft;
  number: number;
  clusters: readonly ClusterScopes[];
  grantable: GrantableScopesByRole | undefined;
  onChange: (scope: string) => void;
};

function ScopeSelect({ draft, number, clusters, grantable, onChange }: ScopeProps) {
  const toOption = (scope: string) => ({
    value: scope,
    label: describeGrantScope(parseScopeOption(scope), clusters),
    disabled: !mayGrant(draft.role, scope, grantable),
  });
  const existingScopes = listScopeOptions(clusters);
  // Keeps a removed cluster or an unreachable datacenter until the user changes it.
  const scopes = existingScopes.includes(draft.scope) ? existingScopes : [...existingScopes, draft.scope];
  return (
    <Select
      aria-label={`Scope of role ${number}`}
      value={draft.scope}
      data={scopes.map(toOption)}
      searchable={scopes.length > 9}
      onChange={(scope) => scope !== null && onChange(scope)}
    />
  );
}
