// Starts Swagger UI. Without validatorUrl, it would send the address of the document to its makers.

/** @type {(options: object) => unknown} */
const show = Reflect.get(globalThis, 'SwaggerUIBundle');

// Of a long list, Swagger UI draws only the visible part. Closed groups all fit on the page.
show({ url: '/openapi.json', dom_id: '#viewer', deepLinking: true, filter: true, validatorUrl: null, defaultModelsExpandDepth: -1,
  docExpansion: 'none' });
