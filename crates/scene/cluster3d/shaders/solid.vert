// Lights the corner of a solid. With MIRROR, the solid is drawn upside down as its reflection in the floor.

out vec3 color;
// The position on a tile's face, from -1 to 1.
out vec2 on_face;
// The height in rack meters, how much darker the solid is at the floor, and how much whiter at its center.
out vec3 shading;

const vec3 TO_LIGHT = vec3(-0.496, 0.744, 0.447);

// `within` is the corner's position in its box, from -1 to 1, and `edge` is 1 on a chamfer.
void paint(vec3 at, vec3 normal, int material, vec3 within, float edge) {
    int finish = int(paints.finish[material].x);
    float facing = dot(normal, TO_LIGHT);
    float diffuse = max(facing, 0.0);
    float up = max(normal.y, 0.0);
    float glint = pow(max(dot(normal, normalize(TO_LIGHT + normalize(eye.position.xyz - at))), 0.001), 5.0);

    color = paints.color[material].rgb;
    if (finish == METAL) {
        float lightness = color.g;
        color *= mix(0.58 + 0.8 * diffuse + 0.3 * up, 0.66 + 0.38 * diffuse + 0.1 * up, smoothstep(0.3, 0.7, lightness));
        color *= 1.0 + dot(within, vec3(-0.05, 0.11 * (1.0 - up), 0.12 * up)) * (1.1 - lightness);
        color += edge * (0.015 + 0.24 * glint) * vec3(0.85, 0.92, 1.0) * min(1.0, 5.0 * lightness);
    } else if (finish == TILE) {
        color = mix(color * (1.03 + 0.07 * within.y), vec3(1.0), 0.36 * up * edge);
    } else if (finish == JOB) {
        color *= (0.72 + 0.36 * diffuse + 0.1 * up) * (0.93 + 0.09 * within.y);
        color = mix(color, vec3(1.0), 0.1 * up + 0.32 * edge * glint);
    } else if (finish == GOLD) {
        color = mix(color * vec3(0.8, 0.63, 0.3), color, smoothstep(-0.3, 0.6, facing)) + 0.3 * glint;
    }
    on_face = vec2(1.0);
    shading = vec3(at.y / eye.position.w, finish == METAL ? 0.28 : 0.0, finish == TILE ? 0.17 : 0.0);
#ifdef MIRROR
    at.y = -at.y;
#endif
    gl_Position = seen(at);
}

void dim(vec3 at) {
    float amount = dimming(at);
    color = mix(color, paints.background.rgb + (1.0 - paints.background.a) * paints.theme.yzw, amount);
    shading.yz *= 1.0 - amount;
}
