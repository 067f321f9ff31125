"use client";
import { ActionIcon, Button, CloseButton, Select, TextInput } from "@mantine/core";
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

/**
 * A row of the editor. `key` distinguishes rows with equal values. Only the role `folder` uses `folder`.
 * `isChosen`: the user has chosen its role, so it keeps its own fields for the role and the scope.
 */
export type GrantDraft = { key: number; role: Role; scope: string; folder: string; isChosen?: true };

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

/** Consecutive folders in one datacenter share the fields for their role and scope. */
function findFirstOfGroup(drafts: readonly GrantDraft[], draft: GrantDraft): GrantDraft {
  const previous = drafts[drafts.indexOf(draft) - 1];
  const continuesGroup =
    !draft.isChosen &&
    draft.role === "folder" &&
    previous?.role === "folder" &&
    previous.scope === draft.scope;
  return continuesGroup ? findFirstOfGroup(drafts, previous) : draft;
}

const addButtonProps = { size: "xs", variant: "ghost", leftSection: <IconPlus size={14} aria-hidden /> };

type Props = {
  value: readonly GrantDraft[];
  onChange: (value: GrantDraft[]) => void;
  /** The roles that the user can give to a token. If unset, the roles are for a user. */
  grantable?: GrantableScopesByRole;
  error?: string;
};

/**
 * A list of roles, each for all clusters, one cluster or one datacenter. Roles that the user can't assign are disabled.
 */
export function GrantsEditor({ value, onChange, grantable, error }: Props) {
  const id = useId();
  const add = useRef<HTMLButtonElement>(null);
  const clusters = useClustersWithDatacenters();
  const updateDrafts = (drafts: readonly GrantDraft[], change: Partial<GrantDraft>) =>
    onChange(value.map((draft) => (drafts.includes(draft) ? { ...draft, ...change } : draft)));
  const removeDrafts = (drafts: readonly GrantDraft[]) => {
    onChange(value.filter((draft) => !drafts.includes(draft)));
    add.current?.focus();
  };
  const groups = Map.groupBy(value, (draft) => findFirstOfGroup(value, draft));
  const last = value.at(-1);
  return (
    <fieldset className={css.editor} aria-labelledby={id}>
      <div id={id} className={css.label} style={{ marginBottom: 0 }}>
        Roles
      </div>
      {[...groups].map(([first, drafts], index) => (
        <Fragment key={first.key}>
          <div className={css.grant}>
            <RoleSelect
              draft={first}
              number={index + 1}
              grantable={grantable}
              onChange={(role) =>
                updateDrafts([first], {
                  role,
                  scope: chooseAllowedScope(role, first.scope, grantable, clusters),
                  isChosen: true,
                })
              }
            />
            <ScopeSelect
              draft={first}
              number={index + 1}
              clusters={clusters}
              grantable={grantable}
              onChange={(scope) => updateDrafts(drafts, { scope })}
            />
            <ActionIcon
              aria-label={`Remove role ${index + 1}`}
              disabled={groups.size === 1}
              onClick={() => removeDrafts(drafts)}
            >
              <IconX size={14} aria-hidden />
            </ActionIcon>
          </div>
          {first.role === "folder" &&
            drafts.map((draft) => {
              const label = value.length === 1 ? "Folder" : `Folder ${value.indexOf(draft) + 1}`;
              return (
                <TextInput
                  key={draft.key}
                  label={label}
                  description={
                    draft === first && "The role can read the values in this folder, and revert it."
                  }
                  placeholder="config/orders/"
                  value={draft.folder}
                  required
                  autoComplete="off"
                  spellCheck={false}
                  onChange={(event) => updateDrafts([draft], { folder: event.currentTarget.value })}
                  rightSection={
                    drafts.length > 1 && (
                      <CloseButton aria-label={`Remove ${label}`} onClick={() => removeDrafts([draft])} />
                    )
                  }
                />
              );
            })}
        </Fragment>
      ))}
      <div className="row">
        {last?.role === "folder" && (
          <Button
            {...addButtonProps}
            onClick={() => onChange([...value, createGrantDraftRow("folder", last.scope)])}
          >
            Add folder
          </Button>
        )}
        <Button
          {...addButtonProps}
          ref={add}
          onClick={() => onChange([...value, createDefaultGrantDraft(grantable)])}
        >
          Add role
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
