// Matte surfaces. Their colours are settled at the corners; the shadow is looked up for each pixel.

out vec3 world;
// the colour in full shadow
out vec3 shade;
// what the light adds
out vec3 light;
// the place on the shadow map
out vec3 shadow;
out float alpha;
out float dim;

void paint(vec3 at, vec3 normal, int material, float opacity, float brightness, float dimmed) {
    vec3 base = paints.colour[material].rgb * brightness;
    vec4 part = paints.part[material];
    vec3 lit = base * part.x / 3.14159265;
    float facing = max(dot(normal, eye.to_light.xyz), 0.0);
    // A surface that the light grazes would lie in its own shadow: it is looked up a little above itself.
    vec3 above = at + normal * eye.to_light.w * (1.0 + 2.0 * (1.0 - facing));
    gl_Position = seen(at);
    world = at;
    light = lit * paints.key.rgb * facing * paints.key.w;
    shade = base * part.y + lit * (paints.ambient.rgb + paints.key.rgb * facing * (1.0 - paints.key.w));
    shadow = (eye.light_from_world * vec4(above, 1.0)).xyz * 0.5 + 0.5;
    alpha = opacity;
    dim = dimmed;
}
