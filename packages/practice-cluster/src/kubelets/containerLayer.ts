import { Image } from '../programs/Image';
import { Volume } from '../programs/Volume';
import { Clock } from '../types';

/** The files that an image brings, as a new container sees them. */
export function containerLayer(image: Image, clock: Clock): Volume {
  const layer = new Volume(clock);
  for (const path of image.directories) layer.makeDirectory(path.slice(1));
  for (const [path, text] of image.files) {
    layer.write(path.slice(1), new TextEncoder().encode(text));
  }
  return layer;
}
