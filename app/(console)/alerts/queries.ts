import { apiListQuery, apiQuery } from "#app/_client/requests/api-query.ts";
import type {
  ChannelList,
  DeliveryListInput,
  DeliveryPage,
  SilenceList,
} from "#core/monitoring/alerts/contract.ts";

const every = 15_000;

export const channelsQuery = apiQuery<ChannelList>("alerts", "/alerts/channels", { every });
export const deliveriesQuery = (input: DeliveryListInput) =>
  apiListQuery<DeliveryPage>("alerts", "/alerts/deliveries", { input, every });
export const silencesQuery = apiQuery<SilenceList>("alerts", "/alerts/silences", { every });
