// Pools of light, a grid that fades with distance, and shadows.
const float TILE = 0.6;

void main() {
    vec2 at = world.xz;
    vec3 colour = matte();
    for (int i = 0; i < 4; i++) {
        vec4 place = paints.pools[2 * i];
        vec4 pool = paints.pools[2 * i + 1];
        float fall = clamp(1.0 - length((at - place.xy) / max(place.zw, vec2(0.001))), 0.0, 1.0);
        float strength = pool.a * fall * fall * (3.0 - 2.0 * fall);
        colour = mix(mix(colour, pool.rgb, strength), colour + pool.rgb * strength, paints.ambient.w);
    }

    // Lines of the width of a pixel; where they would crowd they fade.
    vec2 tile = at / TILE;
    vec2 wide = fwidth(tile);
    vec2 near = abs(fract(tile - 0.5) - 0.5) / max(wide, vec2(0.0001));
    vec2 line = clamp(0.5 * eye.right.w + 0.5 - near, 0.0, 1.0);
    float crowd = clamp(1.0 - max(wide.x, wide.y) * 3.0, 0.0, 1.0);
    colour = mix(colour, paints.grid.rgb, max(line.x, line.y) * paints.grid.a * crowd);

    // A little noise against bands in the dark gradients.
    float noise = fract(52.9829189 * fract(dot(gl_FragCoord.xy, vec2(0.06711056, 0.00583715)))) - 0.5;
    pixel = fogged(colour);
    pixel.rgb += noise / 160.0;
}
