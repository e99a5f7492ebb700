// Starts Swagger UI. Without validatorUrl, it would send the address of the document to its makers.

/** @type {(options: object) => unknown} */
const show = Reflect.get(globalThis, 'SwaggerUIBundle');

show({ url: '/openapi.json', dom_id: '#viewer', deepLinking: true, filter: true, validatorUrl: null, defaultModelsExpandDepth: -1 });
