// What the node does for reading an incoming document from its file.
import { at, type Transport } from '../../../base/api/calls'

export const readingCalls = ({ client, run }: Transport) => ({
  /** A picture is a JPEG file in base64. */
  scannedWords: async (picture: string) =>
    (await run(client.POST('/api/v0/reading/words', { body: { picture } }))).words,
  registeredFile: (hash: string) => run(client.GET('/api/v0/reading/files/{hash}', at({ hash }))),
  unreadDocuments: () => run(client.GET('/api/v0/reading/documents')),
  unreadFiles: (id: string) => run(client.GET('/api/v0/reading/documents/{id}', at({ id }))),
  keepText: (id: string, body: { file: string; text?: string }) =>
    run(client.PUT('/api/v0/reading/documents/{id}', { ...at({ id }), body })),
})
