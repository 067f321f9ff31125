"use client";
import { MantineProvider } from "@mantine/core";
import { QueryClientProvider } from "@tanstack/react-query";
import { setNonce } from "get-nonce";
import { type ReactNode, useState } from "react";
import { createQueryClient } from "./_client/requests/query-client.ts";
import { ToastHost } from "./_ui/status/toast-host.tsx";
import { TimeProvider } from "./_ui/text/time.tsx";
import { cssVariablesResolver, theme } from "./_ui/theme/theme.ts";
import { ConfirmHost } from "./sign-in/confirm/confirm-host.tsx";

type Props = { nonce: string | undefined; nowMs: number; timeZone: string; children: ReactNode };

/** Styles, data, time, toasts and the dialog for a recent sign-in, for the console and the setup. */
export function Providers({ nonce: ofResponse, nowMs, timeZone, children }: Props) {
  const [queryClient] = useState(createQueryClient);
  const nonce = readDocumentNonce() ?? ofResponse;
  // The library that stops scrolling behind dialogs adds a style element and takes its nonce from here.
  if (nonce !== undefined) setNonce(nonce);
  return (
    <MantineProvider
      theme={theme}
      cssVariablesResolver={cssVariablesResolver}
      defaultColorScheme="auto"
      {...(nonce === undefined ? {} : { getStyleNonce: () => nonce })}
    >
      <QueryClientProvider client={queryClient}>
        <TimeProvider nowMs={nowMs} timeZone={timeZone}>
          <ConfirmHost />
          {children}
          <ToastHost />
        </TimeProvider>
      </QueryClientProvider>
    </MantineProvider>
  );
}

/**
 * The browser keeps the policy of the document. A layout that the router loads later has the nonce of its own response,
 * with which the browser would block its styles.
 */
function readDocumentNonce(): string | undefined {
  if (typeof document === "undefined") return undefined;
  return document.querySelector<HTMLScriptElement>("script[nonce]")?.nonce;
}
