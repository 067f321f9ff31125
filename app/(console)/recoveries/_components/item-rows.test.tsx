import { MantineProvider } from "@mantine/core";
import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderToString } from "react-dom/server";
import { expect, it } from "vitest";
import { partialRestoreItemsQuery } from "../queries.ts";
import { PlanItemRows } from "./item-rows.tsx";

it.each([true, false])(
  'an empty list cached during planning shows "The plan is empty" only without items (items: %s)',
  (hasItems) => {
    const client = new QueryClient({
      defaultOptions: {
        queries: { queryFn: () => new Promise(() => undefined), staleTime: Number.POSITIVE_INFINITY },
      },
    });
    client.setQueryData(partialRestoreItemsQuery("v-1", "").queryKey, {
      pages: [{ rows: [], nextCursor: null }],
      pageParams: [null],
    });
    const html = renderToString(
      <MantineProvider>
        <QueryClientProvider client={client}>
          <PlanItemRows id="v-1" show={null} hasItems={hasItems} toRow={({ label }) => label} />
        </QueryClientProvider>
      </MantineProvider>,
    );
    expect(html.includes("The plan is empty")).toBe(!hasItems);
  },
);
