/** The scenario that the home page and the README show. */
export const ONE_MINUTE = { modelId: 'kafka', scenarioId: 'replication-in-one-minute' } as const;
