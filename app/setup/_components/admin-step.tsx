"use client";
import { Button, PasswordInput, Switch, TextInput } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { type FormEvent, useEffect, useRef } from "react";
import { pickFieldErrors, pickFormError } from "#app/_client/forms/field-errors.ts";
import { ApiError } from "#app/_client/requests/api.ts";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { useAction } from "#app/_client/server-actions/use-action.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import type { SetupInput } from "#core/platform/access/contract.ts";
import { recommendedPolicy } from "#core/platform/access/names.ts";
import { createFirstAdmin } from "../actions.ts";
import { sessionQuery } from "../queries.ts";
import { StepActions, StepBody } from "./step.tsx";

const fields = ["setupToken", "username", "password"] as const;

/** Fills in the token of a setup link, and removes it from the address. */
function useSetupTokenFromLink() {
  const token = useRef<HTMLInputElement>(null);
  const username = useRef<HTMLInputElement>(null);
  useEffect(() => {
    const fillTokenFromUrl = () => {
      const { hash, pathname, search } = window.location;
      const urlToken = new URLSearchParams(hash.slice(1)).get("token");
      if (urlToken === null || token.current === null) return;
      token.current.value = urlToken;
      username.current?.focus();
      // Next's router has to learn the new address, or it would bring back the old one. It listens after this effect.
      queueMicrotask(() => window.history.replaceState(null, "", `${pathname}${search}`));
    };
    fillTokenFromUrl();
    // A link that is pasted into an open setup page doesn't load it again.
    window.addEventListener("hashchange", fillTokenFromUrl);
    return () => window.removeEventListener("hashchange", fillTokenFromUrl);
  }, []);
  return { token, username };
}

/** The setup token proves that the user can read Snapkeep's output, and so may create the first account. */
export function AdminStep() {
  const inputs = useSetupTokenFromLink();
  const queries = useQueryClient();
  const create = useAction({
    mutationFn: ({ withPolicy, ...input }: SetupInput & { withPolicy: boolean }) =>
      awaitActionData(createFirstAdmin(input, withPolicy)),
    // With the policy, loading the page again leads through the setup of two-factor authentication.
    onSuccess: (_, { withPolicy }) =>
      withPolicy ? window.location.reload() : queries.invalidateQueries({ queryKey: sessionQuery.queryKey }),
  });
  const errors = pickFieldErrors(create.error, fields);
  const error = pickFormError(create.error, fields);
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const data = new FormData(event.currentTarget);
    const getFormText = (name: string) => String(data.get(name) ?? "");
    create.mutate({
      setupToken: getFormText("setupToken"),
      username: getFormText("username"),
      password: getFormText("password"),
      withPolicy: data.has("withPolicy"),
    });
  };
  return (
    <form method="post" onSubmit={submit} noValidate>
      <StepBody>
        <TextInput
          label="Setup token"
          name="setupToken"
          ref={inputs.token}
          required
          autoFocus
          autoComplete="off"
          spellCheck={false}
          error={errors.setupToken}
          description="Part of the link that Snapkeep prints at startup. Valid until the first account is created."
        />
        <TextInput
          label="Username"
          name="username"
          ref={inputs.username}
          required
          autoComplete="username"
          autoCapitalize="none"
          spellCheck={false}
          error={errors.username}
          description="2 to 40 characters: a-z, 0-9, dot, dash and underscore."
        />
        <PasswordInput
          label="Password"
          name="password"
          required
          autoComplete="new-password"
          error={errors.password}
          description="At least 12 characters."
          visibilityToggleButtonProps={{ "aria-label": "Show password", tabIndex: 0 }}
        />
        <Switch
          name="withPolicy"
          label={<b className="med">Require two-factor authentication</b>}
          description={`Recommended. Applies to roles with access to secrets, including yours: you set it up in the next step. Sensitive actions need a sign-in within the last ${recommendedPolicy.recentMinutes} min, and idle sessions expire after ${recommendedPolicy.idleMinutes} min. You can change this policy under Access.`}
        />
        <ErrorNote title="Could not create the account." error={error}>
          {error instanceof ApiError && error.code === "conflict" && (
            <Link href="/sign-in" className="link">
              Sign in
            </Link>
          )}
        </ErrorNote>
        <StepActions>
          <Button type="submit" variant="primary" loading={create.isPending}>
            Create administrator
          </Button>
        </StepActions>
      </StepBody>
    </form>
  );
}
