uniform highp sampler2DShadow shadow_map;

in vec3 world;
in vec3 shade;
in vec3 light;
in vec3 shadow;
in float alpha;
in float dim;
out vec4 pixel;

// Share of the directional light that arrives: a soft edge of about three pixels of the map.
float open_share() {
    vec2 off = abs(shadow.xy - 0.5);
    float away = max(off.x, off.y);
    if (away > 0.499 || shadow.z > 1.0) return 1.0;
    float size = float(textureSize(shadow_map, 0).x);
    vec2 f = fract(shadow.xy * size);
    // The weights of a quadratic B-spline, so that the edge has no steps.
    vec2 weights[3] = vec2[3](0.5 * (1.0 - f) * (1.0 - f), 0.5 + f * (1.0 - f), 0.5 * f * f);
    float open = 0.0;
    for (int y = 0; y < 3; y++) {
        for (int x = 0; x < 3; x++) {
            open += weights[x].x * weights[y].y * textureLod(shadow_map, shadow + vec3(vec2(x - 1, y - 1) / size, 0.0), 0.0);
        }
    }
    return mix(open, 1.0, smoothstep(0.46, 0.499, away));
}

vec3 matte() {
    if (max(light.r, max(light.g, light.b)) < 0.0005) return shade;
    return shade + light * open_share();
}

vec4 fogged(vec3 colour) {
    vec3 shown = encoded(mix(colour, eye.background.rgb, fog_share(world)));
    return vec4(dim > 0.0 ? mix(shown, encoded(eye.background.rgb), dim) : shown, alpha);
}
