// A province's open data, and an office's sheets for its notice board.
import { at, type Schemas, type Transport } from '../../../base/api/calls'

export type OpenData = Schemas['OpenData']
export type FigureOffer = Schemas['FigureOffer']
export type FigureChoice = Schemas['FigureChoice']
export type Publication = Schemas['Publication']
export type PublicationChoice = Schemas['PublicationChoice']
export type PublicationPreview = Schemas['PublicationPreview']
export type PosterOffer = Schemas['PosterOffer']
export type FiguresPoster = Schemas['FiguresPoster']
export type PostedProcedure = Schemas['PostedProcedure']

export const openDataCalls = ({ client, run }: Transport) => ({
  openData: () => run(client.GET('/api/v0/open-data')),
  previewOpenData: (body: PublicationChoice) => run(client.POST('/api/v0/open-data/preview', { body })),
  /** Without a name, the whole ZIP file. */
  openDataFile: (digest: string, name = '') =>
    run(client.GET('/api/v0/open-data/files/{digest}', { params: { path: { digest }, query: { name } } })),
  publishOpenData: (body: Schemas['PublishRequest']) => run(client.POST('/api/v0/open-data/publications', { body })),
  withdrawOpenData: (id: string) => run(client.DELETE('/api/v0/open-data/publications/{id}', at({ id }))),
  posters: () => run(client.GET('/api/v0/posters')),
  figuresPoster: (body: FigureChoice) => run(client.POST('/api/v0/posters/figures', { body })),
  postedProcedure: (id: string) => run(client.GET('/api/v0/posters/procedures/{id}', at({ id }))),
})
