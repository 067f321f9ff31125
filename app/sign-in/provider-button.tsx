"use client";
import { IconIdBadge2 } from "@tabler/icons-react";
import { PlainButton } from "#app/_ui/controls/plain-button.tsx";
import { beginProvider } from "./actions.ts";
import { SignInError } from "./sign-in-error.tsx";
import { useStep } from "./use-step.ts";

export function ProviderButton({ provider, next }: { provider: string; next: string }) {
  const begin = useStep(beginProvider, { done: (url) => window.location.assign(url) });
  return (
    <>
      <PlainButton
        variant="primary"
        icon={<IconIdBadge2 size={18} aria-hidden />}
        busy={begin.busy}
        onClick={() => void begin.run(next)}
      >
        Continue with {provider}
      </PlainButton>
      <SignInError error={begin.error} />
    </>
  );
}
