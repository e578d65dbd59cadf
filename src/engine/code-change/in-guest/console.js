// QuickJS has no console, and XState reads it when it loads. So this file is imported first.

const ignore = () => {}

globalThis.console = new Proxy({}, { get: () => ignore })
