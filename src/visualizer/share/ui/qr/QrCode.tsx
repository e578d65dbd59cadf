import { qrToSvgPath, type QrModules } from './encoder.ts'

/** Renders a QR code. Always black on white, because some scanners cannot read other colours. */
export function QrCode({ label, modules }: { label: string; modules: QrModules }) {
  const { length } = modules
  return (
    <svg role="img" aria-label={label} className="qr-code" viewBox={`0 0 ${length} ${length}`}>
      <rect width={length} height={length} fill="#fff" />
      <path d={qrToSvgPath(modules)} fill="#000" shapeRendering="crispEdges" />
    </svg>
  )
}
