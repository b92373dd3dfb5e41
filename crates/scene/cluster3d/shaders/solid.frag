in vec3 color;
in vec2 on_face;
in vec3 shading;

out vec4 pixel;

void main() {
#ifdef MIRROR
    float fade = clamp(1.0 - shading.x / 0.45, 0.0, 1.0);
    // WebGL leaves the look of a pixel undefined if it is brighter than its alpha.
    pixel = mix(paints.background, vec4(min(color, 1.0), 1.0), mix(0.13, 0.22, paints.theme.x) * fade * fade);
#else
    vec2 inside = max(1.0 - on_face * on_face, 0.0);
    vec3 shown = mix(color, vec3(1.0), shading.z * inside.x * inside.y);
    shown *= 1.0 - shading.y * (1.0 - smoothstep(0.0, 0.3, shading.x));
    pixel = vec4(shown, 1.0);
#endif
}
