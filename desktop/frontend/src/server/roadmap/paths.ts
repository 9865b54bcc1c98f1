export const roadmapPaths = {
  roadmap: '/roadmap',
}
